import { microseconds } from '../../clock.ts'
import type { Demand } from '../../lab/lab.ts'
import { operationsIn, verdicts } from './operations.ts'

/** Liveness: after the heal, no operation waits a full timeout without a response. */
export const answersAfterHeal: Demand = {
  judge(history, scenario) {
    const { healMs, work } = scenario
    const heal = microseconds(healMs)
    const due = new Map<number, number>()
    const late = history.find(({ type, at, id }) => {
      // A client's clock counts whole milliseconds, and a request up to the heal itself may be lost.
      if (type === 'invoke')
        due.set(
          id,
          at > heal
            ? at + microseconds(work.timeoutMs - 1)
            : heal + microseconds(work.timeoutMs + 1),
        )
      return type === 'info' && at >= (due.get(id) ?? Number.POSITIVE_INFINITY)
    })
    if (late === undefined) return verdicts.holds({ say: 'progressed' })
    return verdicts.violated('progress', { say: 'no-progress', ms: work.timeoutMs }, [late.id])
  },
}

/**
 * Every operation of the workload succeeds before the heal, so the protocol is available under the scenario's
 * faults. `isSuccess` can demand more of a response.
 */
export function answersDespiteFaults<Value = unknown>(
  isSuccess: (value: Value) => boolean = () => true,
): Demand<unknown, Value> {
  return {
    judge(history, scenario) {
      const early = history.filter(({ at }) => at < microseconds(scenario.healMs))
      const { invoked, completed } = operationsIn(early)
      if (invoked.length === 0) return verdicts.unknown('availability', { say: 'nothing-asked' })
      const done = new Set(completed.flatMap(({ id, value }) => (isSuccess(value) ? [id] : [])))
      const failed = invoked.map(({ id }) => id).filter((id) => !done.has(id))
      if (failed.length === 0) return verdicts.holds({ say: 'available', count: invoked.length })
      const fact = { say: 'unavailable-for', count: failed.length, all: invoked.length }
      return verdicts.violated('availability', fact, failed)
    },
  }
}

/** The run needs at most this many messages for each operation, those of the clients included. */
export function messageBudget(perOperation: number): Demand {
  return {
    judge(history, _scenario, messages) {
      const budget = perOperation * operationsIn(history).invoked.length
      return messages <= budget
        ? verdicts.holds({ say: 'within-budget', messages, budget })
        : verdicts.violated('budget', { say: 'over-budget', messages, budget }, [])
    },
  }
}
