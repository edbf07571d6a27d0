/**
 * Auto-proxying: a post-processor replaces each bean that has advice by a proxy.
 *
 * When not to use it: if only one or two methods need the advice. A plain call is easier to follow.
 *
 * Lockstep has both kinds of proxies here: one in front of the object, and one that is a subclass.
 */
import { checkOptions, option } from '@lockstep/process/async'
import { BeanPostProcessor } from '../ioc/bean-post-processor.ts'
import { type BeanDefinition, beanMethod } from '../ioc/definition.ts'
import { all } from '../ioc/dependency.ts'
import { Aspect } from './aspect.ts'
import { InterceptorChain } from './chain.ts'
import { introducing } from './introduction.ts'
import { isObject, methodsOf } from './methods.ts'
import { perClass } from './per-class.ts'
import { choosesByClass } from './pointcut.ts'
import { type Chains, interfaceStandIn, subclassStandIn } from './stand-ins.ts'

/** Options of the auto-proxy creator. */
export interface AutoProxyOptions {
  /** `interface` by default. `subclass` cannot stand in front of every object. */
  readonly kind?: 'interface' | 'subclass'
}

/**
 * Defines the post-processor that puts a proxy in front of each bean with advice.
 *
 * It finds all aspects of the container. The aspects and the beans that they need get no advice
 * themselves, because they are made first.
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
const seen = new WeakSet<object>()

/** False for a bean that was made before the auto-proxy creator, or without one. */
export function mayHaveAdvice(definition: BeanDefinition, bean: object): boolean {
  return seen.has(definition) || seen.has(bean)
}

type ProxyKind = NonNullable<AutoProxyOptions['kind']>

/** Wraps beans. Its steps have the names that they have in Spring. */
class AutoProxyCreator implements BeanPostProcessor {
  readonly #aspects: readonly Aspect[]
  readonly #kind: ProxyKind
  /** Beans that got their proxy early, for a circle. */
  readonly #early = new WeakSet()
  /** A pointcut of the program may choose by the state of each bean. */
  readonly #choosesByClass: boolean
  readonly #adviceOf: (target: object, definition: BeanDefinition) => readonly Advised[]

  constructor(aspects: readonly Aspect[], kind: ProxyKind) {
    this.#aspects = aspects
    this.#kind = kind
    this.#choosesByClass = aspects.every(
      ({ pointcut }) => pointcut === undefined || choosesByClass(pointcut),
    )
    const find = (target: object, definition: BeanDefinition): readonly Advised[] =>
      adviceOf(aspects, target, definition)
    this.#adviceOf = this.#choosesByClass ? perClass(find) : find
  }

  getEarlyBeanReference(bean: unknown, definition: BeanDefinition): unknown {
    if (!isObject(bean)) return bean
    this.#early.add(bean)
    return this.wrapIfNecessary(bean, definition)
  }

  postProcessAfterInitialization(bean: unknown, definition: BeanDefinition): unknown {
    return !isObject(bean) || this.#early.has(bean) ? bean : this.wrapIfNecessary(bean, definition)
  }

  /** An introduction, too, may choose by the state of each bean. */
  ignores(bean: unknown, definition: BeanDefinition): boolean {
    const isSettled =
      this.#choosesByClass && this.#aspects.every((aspect) => aspect.introduce === undefined)
    return isSettled && isObject(bean) && this.findEligibleAdvisors(bean, definition).size === 0
  }

  /** Returns the bean itself if no aspect has anything for it. */
  protected wrapIfNecessary(target: object, definition: BeanDefinition): object {
    seen.add(definition)
    const chains = this.findEligibleAdvisors(target, definition)
    const parts = this.#aspects.flatMap((aspect) => aspect.introduce?.(target, definition) ?? [])
    if (chains.size + parts.length === 0) return target
    const proxy = this.createAopProxy(this.#kind, target, chains)
    const shown = parts.length === 0 ? proxy : introducing(proxy, parts)
    seen.add(shown)
    return shown
  }

  protected findEligibleAdvisors(target: object, definition: BeanDefinition): Chains {
    const chains = new Map<string, InterceptorChain>()
    for (const { method, aspects } of this.#adviceOf(target, definition))
      chains.set(method, new InterceptorChain({ definition, target, method }, aspects))
    return chains
  }

  protected createAopProxy(kind: ProxyKind, target: object, chains: Chains): object {
    return (kind === 'interface' ? interfaceStandIn : subclassStandIn)(target, chains)
  }
}

/** A method, and the aspects that have chosen it. */
interface Advised {
  readonly method: string
  readonly aspects: readonly Aspect[]
}

function adviceOf(
  candidates: readonly Aspect[],
  target: object,
  definition: BeanDefinition,
): readonly Advised[] {
  return [...methodsOf(target)].flatMap((method) => {
    const point = { definition, target, method }
    const aspects = candidates.filter(({ pointcut }) => pointcut?.(point) === true)
    return aspects.length === 0 ? [] : [{ method, aspects }]
  })
}
