import { blankScenario, run } from '@lockstep/sim'
import { counterLab } from '@lockstep/testing/counter-lab'

export { counterLab as lab }

/** Without jitter: a message takes 1 ms and a sync 2 ms. Clients ask n1, and give up after 300 ms. */
export const exact = {
  ...blankScenario(counterLab),
  net: { delayMinMs: 1, delaySpreadMs: 0, tailShare: 0, fifo: true },
  disk: { syncMinMs: 2, syncSpreadMs: 0 },
  load: undefined,
  healMs: 1000,
  quietMs: 100,
}

/** One client that reads at these times. */
export function reads(...times) {
  return { script: times.map((at) => [0, at, { type: 'read' }]), timeoutMs: 300 }
}

export function runOf(change) {
  return run(counterLab, { ...exact, ...change })
}

/** How long each operation of a client took, or its outcome if it has no answer. */
export function latenciesOf({ history }, client = 'c1') {
  const own = history.filter((event) => event.client.split('.')[0] === client)
  return own.flatMap(({ type, id, at }) => {
    if (type === 'invoke') return []
    return type === 'ok' ? (at - own.find((event) => event.id === id).at) / 1000 : type
  })
}

export function rowsOf({ trace }, kind) {
  return [...trace.events()].filter((event) => event.kind === kind)
}
