/**
 * Auto-proxying: a post-processor replaces each bean that has advice by a proxy.
 *
 * When not to use it: if only one or two methods need the advice. A plain call is easier to follow.
 *
 * Lockstep uses both kinds of proxy here: an interface proxy and a subclass proxy.
 */
import { checkOptions, option } from '@lockstep/process/async'
import { BeanPostProcessor } from '../ioc/bean-post-processor.ts'
import { type BeanDefinition, beanMethod } from '../ioc/definition.ts'
import { all } from '../ioc/dependency.ts'
import { Aspect } from './aspect.ts'
import { InterceptorChain } from './chain.ts'
import { withMixins } from './introduction.ts'
import { isObject, methodsOf } from './methods.ts'
import { perClass } from './per-class.ts'
import { isStaticPointcut } from './pointcut.ts'
import { type Chains, createInterfaceProxy, createSubclassProxy } from './proxies.ts'

/** Options of the auto-proxy creator. */
export interface AutoProxyOptions {
  /** `interface` by default. `subclass` cannot proxy every object. */
  readonly kind?: 'interface' | 'subclass'
}

/**
 * Defines the post-processor that proxies each advised bean.
 *
 * It finds all aspects of the container. The aspects and their dependencies get no advice themselves, because
 * they are created first.
 */
export function autoProxyCreator(options: AutoProxyOptions = {}): BeanDefinition {
  checkOptions(options, { kind: option.oneOf('interface', 'subclass') })
  const { kind = 'interface' } = options
  return beanMethod(
    BeanPostProcessor,
    [all(Aspect)],
    (aspects) => new AutoProxyCreator(aspects, kind),
    { name: 'autoProxyCreator' },
  )
}

/** The definitions whose beans an auto-proxy creator has seen, and the proxies that it has made. */
const processed = new WeakSet<object>()

/** False for a bean that was made before the auto-proxy creator, or without one. */
export function mayHaveAdvice(definition: BeanDefinition, bean: object): boolean {
  return processed.has(definition) || processed.has(bean)
}

type ProxyKind = NonNullable<AutoProxyOptions['kind']>

/** Wraps beans in proxies. The methods are named as in Spring. */
class AutoProxyCreator implements BeanPostProcessor {
  readonly #aspects: readonly Aspect[]
  readonly #kind: ProxyKind
  /** Beans that were proxied early, because of a circular dependency. */
  readonly #early = new WeakSet()
  /** A custom pointcut may depend on each bean's state. */
  readonly #hasStaticPointcuts: boolean
  readonly #adviceOf: (target: object, definition: BeanDefinition) => readonly AdvisedMethod[]

  constructor(aspects: readonly Aspect[], kind: ProxyKind) {
    this.#aspects = aspects
    this.#kind = kind
    this.#hasStaticPointcuts = aspects.every(
      ({ pointcut }) => pointcut === undefined || isStaticPointcut(pointcut),
    )
    const find = (target: object, definition: BeanDefinition): readonly AdvisedMethod[] =>
      adviceOf(aspects, target, definition)
    this.#adviceOf = this.#hasStaticPointcuts ? perClass(find) : find
  }

  getEarlyBeanReference(bean: unknown, definition: BeanDefinition): unknown {
    if (!isObject(bean)) return bean
    this.#early.add(bean)
    return this.wrapIfNecessary(bean, definition)
  }

  postProcessAfterInitialization(bean: unknown, definition: BeanDefinition): unknown {
    return !isObject(bean) || this.#early.has(bean) ? bean : this.wrapIfNecessary(bean, definition)
  }

  /** An introduction may also depend on each bean's state. */
  ignores(bean: unknown, definition: BeanDefinition): boolean {
    const isStatic =
      this.#hasStaticPointcuts && this.#aspects.every((aspect) => aspect.introduce === undefined)
    return isStatic && isObject(bean) && this.findEligibleAdvisors(bean, definition).size === 0
  }

  /** Returns the bean itself if no aspect applies. */
  protected wrapIfNecessary(target: object, definition: BeanDefinition): object {
    processed.add(definition)
    const chains = this.findEligibleAdvisors(target, definition)
    const mixins = this.#aspects.flatMap((aspect) => aspect.introduce?.(target, definition) ?? [])
    if (chains.size + mixins.length === 0) return target
    const proxy = this.createAopProxy(this.#kind, target, chains)
    const exposed = mixins.length === 0 ? proxy : withMixins(proxy, mixins)
    processed.add(exposed)
    return exposed
  }

  protected findEligibleAdvisors(target: object, definition: BeanDefinition): Chains {
    const chains = new Map<string, InterceptorChain>()
    for (const { method, aspects } of this.#adviceOf(target, definition))
      chains.set(method, new InterceptorChain({ definition, target, method }, aspects))
    return chains
  }

  protected createAopProxy(kind: ProxyKind, target: object, chains: Chains): object {
    return (kind === 'interface' ? createInterfaceProxy : createSubclassProxy)(target, chains)
  }
}

/** A method and the aspects that match it. */
interface AdvisedMethod {
  readonly method: string
  readonly aspects: readonly Aspect[]
}

function adviceOf(
  candidates: readonly Aspect[],
  target: object,
  definition: BeanDefinition,
): readonly AdvisedMethod[] {
  return [...methodsOf(target)].flatMap((method) => {
    const point = { definition, target, method }
    const aspects = candidates.filter(({ pointcut }) => pointcut?.(point) === true)
    return aspects.length === 0 ? [] : [{ method, aspects }]
  })
}
