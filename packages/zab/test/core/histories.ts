import type { Txn } from '../../src/core/txn.ts'
import { History } from '../../src/core/history.ts'

/** A transaction that says only where it stands. */
export function txn(epoch: number, counter: number): Txn {
  return {
    type: 'txn',
    zxid: { epoch, counter },
    op: null,
    origin: { server: 'n1', request: counter },
  }
}

/** The transactions 1 to `count` of an epoch. */
export function epochOf(epoch: number, count: number): readonly Txn[] {
  return Array.from({ length: count }, (_, i) => txn(epoch, i + 1))
}

export function historyOf(txns: readonly Txn[]): History {
  const history = new History()
  for (const one of txns) history.append(one)
  return history
}
