import { Aspect, autoProxyCreator, either, within } from '@lockstep/framework/aop'
import {
  ApplicationContext,
  type BeanDefinition,
  component,
  constant,
  existing,
} from '@lockstep/framework/ioc'
import { Checkout } from './checkout.ts'
import { LocalSteps } from './local/local-steps.ts'
import type { Purchase } from './order.ts'
import { OrderService } from './order-service.ts'
import { OrderSteps, type Parts } from './order-steps.ts'
import { Admission } from './queue/admission.ts'

/** A traced method: a step, or `run` of the checkout. */
export type Step = keyof OrderSteps | keyof LocalSteps | keyof Admission | 'run'

/** Is told when a step begins, and returns what is told its end. */
export type Trace = (purchase: Purchase, step: Step) => (hasFailed: boolean) => void

/**
 * The order service's beans, with those of a design, among which is its `Checkout`. An aspect traces every step, so
 * the business code has no line for that.
 */
export function shopContext(
  parts: Parts,
  ofDesign: readonly BeanDefinition[],
  trace: Trace,
): ApplicationContext {
  const tracing: Aspect = {
    pointcut: either(within(OrderSteps), within(LocalSteps), within(Admission), within(Checkout)),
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
  // A bean is named after its class by default, and the page's minifier gives several classes one name.
  return new ApplicationContext({
    beans: [
      autoProxyCreator(),
      existing(Aspect, tracing, { name: 'tracing' }),
      component(OrderSteps, [constant(parts)], { name: 'orderSteps' }),
      ...ofDesign,
      component(OrderService, [OrderSteps, Checkout], { name: 'orderService' }),
    ],
  })
}
