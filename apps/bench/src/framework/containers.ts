// oxlint-disable-next-line import/no-unassigned-import -- it adds functions to Reflect
import 'reflect-metadata'
import { Aspect, autoProxyCreator, execution } from '@lockstep/framework/aop'
import { annotationConfig } from '@lockstep/framework/decorators'
import { BeanPostProcessor, component, DefaultBeanFactory, existing } from '@lockstep/framework/ioc'
import { asFunction, createContainer, InjectionMode } from 'awilix'
import { Container } from 'inversify'
import { container as tsyringe, injectable, Lifecycle } from 'tsyringe'
import type { Contest } from '../patterns/contest.ts'
import { chainOf, graph, type ServiceClass, top } from './graph.ts'

type Dependencies = ReadonlyMap<ServiceClass, readonly ServiceClass[]>
/** Prototypes can be `post-processed`, or also `advised` by a proxy. The peers create plain ones for both. */
type Scope = 'singleton' | 'prototype' | 'post-processed' | 'advised'

/** Builds a container with some classes, and returns its resolve function. */
type Build = (
  dependencies: Dependencies,
  scope: Scope,
) => (type: ServiceClass) => { count(): number }

/** Adds the post-processors of an application with decorators and an aspect. */
function addPostProcessors(factory: DefaultBeanFactory, methods: string): void {
  const aspect = existing(Aspect, { pointcut: execution(methods), before: () => undefined })
  const processors = [annotationConfig(), autoProxyCreator()]
  factory.register(aspect, ...processors)
  for (const { name } of processors)
    factory.addBeanPostProcessor(factory.getBean(BeanPostProcessor, name))
}

const builds: Readonly<Record<string, Build>> = {
  Lockstep: (dependencies, scope) => {
    const factory = new DefaultBeanFactory()
    if (scope === 'post-processed') addPostProcessors(factory, '*Service.*')
    if (scope === 'advised') addPostProcessors(factory, 'count')
    for (const [type, children] of dependencies) {
      const definition = component(type as new (...children: unknown[]) => object, [...children], {
        scope: scope === 'singleton' ? scope : 'prototype',
      })
      factory.register(definition)
    }
    return (type) => factory.getBean(type)
  },
  awilix: (dependencies, scope) => {
    const container = createContainer({ injectionMode: InjectionMode.PROXY })
    for (const [type, children] of dependencies) {
      const names = children.map(({ name }) => name)
      // Awilix passes each factory one object with all registrations.
      const registration = asFunction((all: Readonly<Record<string, unknown>>) => {
        return new type(...names.map((name) => all[name]))
      })
      container.register(type.name, scope === 'singleton' ? registration.singleton() : registration)
    }
    return ({ name }) => container.resolve(name)
  },
  inversify: (dependencies, scope) => {
    const container = new Container()
    for (const [type, children] of dependencies) {
      const binding = container
        .bind(type)
        .toResolvedValue((...found: unknown[]) => new type(...found), [...children])
      if (scope === 'singleton') binding.inSingletonScope()
      else binding.inTransientScope()
    }
    return (type) => container.get(type)
  },
  tsyringe: (dependencies, scope) => {
    const container = tsyringe.createChildContainer()
    const lifecycle = scope === 'singleton' ? Lifecycle.Singleton : Lifecycle.Transient
    for (const [type, children] of dependencies) {
      // The metadata that the compiler emits for a decorated class.
      Reflect.defineMetadata('design:paramtypes', children, type)
      injectable()(type)
      container.register(type, { useClass: type }, { lifecycle })
    }
    return (type) => container.resolve(type)
  },
}

/** Every container does the same work. */
function contestOf(work: string, runOf: (build: Build) => (times: number) => unknown): Contest {
  const [ours, ...peers] = Object.entries(builds).map(([name, build]) => ({
    name,
    run: runOf(build),
  }))
  if (ours === undefined) throw new Error('there is no container')
  return { component: 'ioc', work, ours, peers }
}

const resolving = (scope: Scope) => (build: Build) => {
  const get = build(graph, scope)
  return (times: number): unknown => {
    let service = get(top)
    for (let time = 1; time < times; time++) service = get(top)
    return service.count()
  }
}

const links = chainOf(1_000)
const lastLink = [...links.keys()].at(-1) as ServiceClass

/** Compares our container with popular ones. */
export const containerContests: readonly Contest[] = [
  contestOf('resolve a singleton', resolving('singleton')),
  contestOf('make a tree of seven prototypes', resolving('prototype')),
  contestOf('make the tree, ours with post-processors', resolving('post-processed')),
  contestOf('make the tree, ours with advice', resolving('advised')),
]

/** New containers, each with all its beans. */
export const startContest: Contest = contestOf(
  'start with 1,000 singletons',
  (build) => (times) => {
    let count = 0
    for (let time = 0; time < times; time++) {
      const get = build(links, 'singleton')
      for (const type of links.keys()) get(type)
      count = get(lastLink).count()
    }
    return count
  },
)
