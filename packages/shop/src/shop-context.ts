import { Aspect, autoProxyCreator, either, within } from '@lockstep/framework/aop'
import {
  ApplicationContext,
  beanMethod,
  component,
  constant,
  existing,
} from '@lockstep/framework/ioc'
import { Checkout } from './checkout.ts'
import type { Purchase } from './order.ts'
import { OrderService } from './order-service.ts'
import { OrderSteps, type Parts } from './order-steps.ts'

/** A traced method: a step, or `run` of the checkout. */
export type Step = keyof OrderSteps | keyof Checkout

/** Is told when a step begins, and returns what is told its end. */
export type Trace = (purchase: Purchase, step: Step) => (hasFailed: boolean) => void

/** The order service's beans. An aspect traces every step, so the business code has no line for that. */
export function shopContext(
  parts: Parts,
  checkout: (steps: OrderSteps) => Checkout | Promise<Checkout>,
  trace: Trace,
): ApplicationContext {
  const tracing: Aspect = {
    pointcut: either(within(OrderSteps), within(Checkout)),
    async around({ method, parameters: [purchase] }, proceed) {
      const ended = trace(purchase as Purchase, method as Step)
      try {
        const result = await proceed()
        ended(false)
        return result
      } catch (error) {
        ended(true)
        throw error
      }
    },
  }
  return new ApplicationContext({
    beans: [
      autoProxyCreator(),
      existing(Aspect, tracing),
      component(OrderSteps, [constant(parts)]),
      beanMethod(Checkout, [OrderSteps], checkout),
      component(OrderService, [OrderSteps, Checkout]),
    ],
  })
}
