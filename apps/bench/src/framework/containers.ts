// oxlint-disable-next-line import/no-unassigned-import -- it adds functions to Reflect
import 'reflect-metadata'
import { Aspect, autoProxyCreator, execution } from '@lockstep/framework/aop'
import { annotationConfig } from '@lockstep/framework/decorators'
import { BeanPostProcessor, component, DefaultBeanFactory, existing } from '@lockstep/framework/ioc'
import { asFunction, createContainer, InjectionMode } from 'awilix'
import { Container } from 'inversify'
import { container as tsyringe, injectable, Lifecycle } from 'tsyringe'
import type { Contest } from '../patterns/contest.ts'
import { chainOf, graph, type PartClass, top } from './graph.ts'

type Needs = ReadonlyMap<PartClass, readonly PartClass[]>
/** Post-processors see a `watched` prototype, and give an `advised` one a proxy. The peers make a plain one. */
type Scope = 'singleton' | 'prototype' | 'watched' | 'advised'

/** Makes a container with some classes. Returns the function that asks it for one of them. */
type Build = (needs: Needs, scope: Scope) => (type: PartClass) => { count(): number }

/** Adds the post-processors of a program with decorators and an aspect. */
function watch(factory: DefaultBeanFactory, methods: string): void {
  const aspect = existing(Aspect, { pointcut: execution(methods), before: () => undefined })
  const processors = [annotationConfig(), autoProxyCreator()]
  factory.register(aspect, ...processors)
  for (const { name } of processors)
    factory.addBeanPostProcessor(factory.getBean(BeanPostProcessor, name))
}

const builds: Readonly<Record<string, Build>> = {
  Lockstep: (needs, scope) => {
    const factory = new DefaultBeanFactory()
    if (scope === 'watched') watch(factory, '*Service.*')
    if (scope === 'advised') watch(factory, 'count')
    for (const [type, parts] of needs) {
      const definition = component(type as new (...parts: unknown[]) => object, [...parts], {
        scope: scope === 'singleton' ? scope : 'prototype',
      })
      factory.register(definition)
    }
    return (type) => factory.getBean(type)
  },
  awilix: (needs, scope) => {
    const container = createContainer({ injectionMode: InjectionMode.PROXY })
    for (const [type, parts] of needs) {
      const names = parts.map(({ name }) => name)
      // This container gives each function one object with everything.
      const registration = asFunction((all: Readonly<Record<string, unknown>>) => {
        return new type(...names.map((name) => all[name]))
      })
      container.register(type.name, scope === 'singleton' ? registration.singleton() : registration)
    }
    return ({ name }) => container.resolve(name)
  },
  inversify: (needs, scope) => {
    const container = new Container()
    for (const [type, parts] of needs) {
      const made = container
        .bind(type)
        .toResolvedValue((...found: unknown[]) => new type(...found), [...parts])
      if (scope === 'singleton') made.inSingletonScope()
      else made.inTransientScope()
    }
    return (type) => container.get(type)
  },
  tsyringe: (needs, scope) => {
    const container = tsyringe.createChildContainer()
    const lifecycle = scope === 'singleton' ? Lifecycle.Singleton : Lifecycle.Transient
    for (const [type, parts] of needs) {
      // What the compiler writes for a class with decorators.
      Reflect.defineMetadata('design:paramtypes', parts, type)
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

const asking = (scope: Scope) => (build: Build) => {
  const get = build(graph, scope)
  return (times: number): unknown => {
    let part = get(top)
    for (let time = 1; time < times; time++) part = get(top)
    return part.count()
  }
}

const links = chainOf(1_000)
const lastLink = [...links.keys()].at(-1) as PartClass

/** Containers beside those that people install. */
export const containerContests: readonly Contest[] = [
  contestOf('give a singleton', asking('singleton')),
  contestOf('make a tree of seven prototypes', asking('prototype')),
  contestOf('make the tree, ours with post-processors', asking('watched')),
  contestOf('make the tree, ours with advice', asking('advised')),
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
