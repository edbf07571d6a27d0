import { fc, test } from '@fast-check/vitest'
import { TxError, type TxErrorCode } from '@lockstep/tx'
import { expect } from 'vitest'
import { coordinatedCheckout, sagaCheckout } from '../src/checkout.ts'
import { Refusal } from '../src/order.ts'

/** What is left after each error that `Coordinator.run` and `Sagas.run` document. */
const ends: readonly (readonly [
  'coordinator' | 'saga',
  TxErrorCode,
  'nothing' | 'maybe an order',
])[] = [
  ['coordinator', 'outcome-unknown', 'maybe an order'],
  ['coordinator', 'rolled-back', 'nothing'],
  ['coordinator', 'timed-out', 'nothing'],
  ['coordinator', 'row-locked', 'nothing'],
  ['coordinator', 'suspended', 'nothing'],
  ['coordinator', 'cannot-undo', 'nothing'],
  ['coordinator', 'taken-over', 'nothing'],
  ['coordinator', 'log-failed', 'nothing'],
  ['coordinator', 'overloaded', 'nothing'],
  ['coordinator', 'closed', 'nothing'],
  ['saga', 'rolled-back', 'nothing'],
  ['saga', 'rolling-back', 'maybe an order'],
  ['saga', 'outcome-unknown', 'maybe an order'],
]

const causes = fc.oneof(fc.constant(new Refusal('no-money')), fc.anything())

test.prop([causes])('an order is refused exactly if nothing of it can commit', async (cause) => {
  for (const [kind, code, left] of ends) {
    const engine = { run: () => Promise.reject(new TxError(code, 'failed', { cause })) }
    const checkout =
      kind === 'saga'
        ? sagaCheckout(engine as never, {} as never, {})
        : coordinatedCheckout({} as never, engine, 1_000)
    const error = await checkout
      .run({ id: '1', request: '1', buyer: 1 })
      .catch((one: unknown) => one)
    expect([kind, code, error instanceof Refusal]).toEqual([kind, code, left === 'nothing'])
  }
})
