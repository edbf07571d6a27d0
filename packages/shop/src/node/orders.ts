/** The order service: the page, and the transaction of each purchase. */
import { randomUUID } from 'node:crypto'
import { beanMethod, component, type Configuration } from '@lockstep/framework/ioc'
import {
  controller,
  getMapping,
  postMapping,
  requestBody,
  ResponseEntity,
} from '@lockstep/framework/mvc'
import { SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { LeasedSnowflake } from '@lockstep/idgen'
import type { Locks } from '@lockstep/lock'
import { RemoteServices } from '@lockstep/starter'
import { Checkout } from '../checkout.ts'
import { OrderService } from '../order-service.ts'
import { OrderSteps } from '../order-steps.ts'
import { OrderBook } from './order-book.ts'
import { page } from './page.ts'
import { idempotencyKey, PurchaseBody } from './requests.ts'
import { checkoutBy, Sale } from './sale.ts'
import type { Settings } from './settings.ts'
import { sellingIn } from './stock.ts'
import { plainLock } from './without-fence.ts'

const statuses = { placed: 201, queued: 202, 'in-doubt': 202, refused: 409 }

export function orderService(settings: Settings, stockUrl: string, locks: Locks): Configuration {
  const parts = { ...sellingIn(settings), ...(!settings.isFenced && plainLock(locks)) }
  return {
    beans: [
      beanMethod(OrderSteps, [LeasedSnowflake], (ids) => new OrderSteps({ ...parts, ids })),
      component(OrderBook, [SqlSessionTemplate]),
      component(Sale, [RemoteServices, OrderSteps, OrderBook]),
      beanMethod(Checkout, [Sale], checkoutBy),
      component(OrderService, [OrderSteps, Checkout]),
      controller(OrderService, [
        getMapping(
          '/',
          [],
          () => new ResponseEntity(200, page, { 'content-type': 'text/html; charset=utf-8' }),
        ),
        postMapping(
          '/orders',
          [requestBody(PurchaseBody), idempotencyKey],
          async (orders, { buyer }, key) => {
            const answer = await orders.place({ request: key ?? randomUUID(), buyer })
            return new ResponseEntity(statuses[answer.is], answer)
          },
        ),
      ]),
      controller(OrderBook, [
        getMapping('/orders', [], (book) => book.latest()),
        getMapping('/stock', [], () => stockAt(stockUrl)),
      ]),
    ],
  }
}

/** A read outside of every transaction is a plain request. */
async function stockAt(url: string): Promise<ResponseEntity> {
  try {
    const response = await fetch(`${url.replace(/\/$/, '')}/stock`, {
      signal: AbortSignal.timeout(5_000),
    })
    return new ResponseEntity(response.status, await response.json())
  } catch {
    return new ResponseEntity(503)
  }
}
