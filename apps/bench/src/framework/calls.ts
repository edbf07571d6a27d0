import {
  type Aspect,
  Aspect as AspectType,
  autoProxyCreator,
  execution,
} from '@lockstep/framework/aop'
import { ApplicationContext, component, existing } from '@lockstep/framework/ioc'
import type { Contest } from '../patterns/contest.ts'

class Counter {
  #count = 0

  add(by: number): number {
    return (this.#count += by)
  }

  reset(): void {
    this.#count = 0
  }
}

const passThrough: Aspect = {
  pointcut: execution('Counter.add'),
  around: (_, proceed) => proceed(),
}

async function proxiedCounter(kind: 'interface' | 'subclass'): Promise<Counter> {
  const context = new ApplicationContext({
    beans: [
      autoProxyCreator({ kind }),
      ...[1, 2, 3].map((name) => existing(AspectType, passThrough, { name: `passing ${name}` })),
      component(Counter),
    ],
  })
  await context.refresh()
  return context.getBean(Counter)
}

const addLoop = (counter: Counter) => (times: number) => {
  counter.reset()
  let count = 0
  for (let time = 0; time < times; time++) count = counter.add(1)
  return count
}

/** Calls with three interceptors, compared with a call with none. */
export async function callContests(): Promise<readonly Contest[]> {
  const direct = { name: 'a direct call', run: addLoop(new Counter()) }
  const contests: Contest[] = []
  for (const kind of ['subclass', 'interface'] as const) {
    const ours = { name: 'aop', run: addLoop(await proxiedCounter(kind)) }
    contests.push({
      component: 'aop',
      work: `call through 3 interceptors, ${kind} proxy`,
      ours,
      peers: [direct],
    })
  }
  return contests
}
