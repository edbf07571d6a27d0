/** Three ways to change the stock, the account and the orders together. */
import { Token } from '@lockstep/framework/ioc'
import {
  type Coordinator,
  type Resource,
  Saga,
  type SagaOptions,
  type Sagas,
  TxError,
} from '@lockstep/tx'
import { type Order, Refusal } from './order.ts'
import type { OrderSteps } from './order-steps.ts'
import type { Tables } from './tables.ts'

export interface Checkout {
  /** Whether it takes the lock on the item itself. */
  readonly takesLock?: boolean
  /**
   * Rejects with a `Refusal` if the order was not placed. After any other error, it may have been. A checkout that
   * recognizes a repeated request resolves with the id of the order that counts.
   */
  run(order: Order): Promise<string | void>
}

export const Checkout: Token<Checkout> = new Token('Checkout')

/** Three statements that commit one by one. A failure between two of them leaves the earlier ones. */
export function plainCheckout(steps: OrderSteps, tables: Tables): Checkout {
  return {
    async run(order) {
      await steps.takeItem(order, tables.stock)
      await steps.pay(order, tables.account)
      await steps.record(order, tables.orders)
    },
  }
}

export type Databases = { readonly [Name in keyof Tables]: Resource<Tables[Name]> }

/** One global transaction. Its resources decide whether that is XA, AT or TCC. */
export function coordinatedCheckout(
  steps: OrderSteps,
  coordinator: Pick<Coordinator<Databases>, 'run'>,
  timeoutMs: number,
): Checkout {
  return {
    async run(order) {
      try {
        await coordinator.run(
          async (global) => {
            await steps.takeItem(order, await global.on('stock'))
            await steps.pay(order, await global.on('account'))
            await steps.record(order, await global.on('orders'))
          },
          { timeoutMs },
        )
      } catch (error) {
        throw error instanceof TxError && error.code === 'outcome-unknown'
          ? error
          : refusalFor(error)
      }
    },
  }
}

/** The databases for the steps of a saga. Each runs a step once for its key, and can compensate it. */
export type SagaTables = {
  readonly [Name in keyof Tables]: {
    step(key: string): Tables[Name]
    compensate(key: string): Promise<void>
  }
}

export function orderSaga(steps: OrderSteps, { stock, account, orders }: SagaTables): Saga<Order> {
  return Saga.named<Order>('order')
    .step('stock', {
      run: ({ key, input }) => steps.takeItem(input, stock.step(key)),
      undo: ({ key }) => stock.compensate(key),
    })
    .step('account', {
      run: ({ key, input }) => steps.pay(input, account.step(key)),
      undo: ({ key }) => account.compensate(key),
    })
    .step('orders', {
      run: ({ key, input }) => steps.record(input, orders.step(key)),
      undo: ({ key }) => orders.compensate(key),
    })
}

/** A saga. Until its compensation has ended, a crash may still let it go forward. */
export function sagaCheckout(sagas: Sagas, saga: Saga<Order>, options: SagaOptions): Checkout {
  return {
    async run(order) {
      try {
        await sagas.run(saga, order, options)
      } catch (error) {
        throw error instanceof TxError && error.code === 'rolled-back'
          ? refusalFor(error.cause)
          : error
      }
    },
  }
}

function refusalFor(cause: unknown): Refusal {
  return cause instanceof Refusal ? cause : new Refusal('rolled-back', { cause })
}
