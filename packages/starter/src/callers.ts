import {
  type BeanDefinition,
  BeanFactoryPostProcessor,
  beanMethod,
  existing,
} from '@lockstep/framework/ioc'
import {
  HandlerExceptionResolver,
  ResponseEntity,
  ResponseStatusError,
} from '@lockstep/framework/mvc'
import { joinCallers, type JoiningService } from '@lockstep/framework/services'
import { Transactions } from '@lockstep/framework/transactions'
import type { Resources } from '@lockstep/tx'
import { Service } from '@lockstep/tx/services'
import type { DistributedServiceOptions } from './options.ts'

/** The beans by which a service joins the transactions of its `callers`. */
export function callerBeans(
  { name, callers, observer, tracer, traceContext }: DistributedServiceOptions,
  resources: Resources,
): readonly BeanDefinition[] {
  if (callers === undefined) return []
  const service: JoiningService = new Service({
    name,
    resources,
    secrets: callers,
    ...(observer && { observer }),
    ...(tracer && { tracer }),
    ...(traceContext && { traceContext }),
  })
  const reported = new WeakSet<object>()
  const joining: JoiningService = {
    hasTransaction: (request) => service.hasTransaction(request),
    answer: (body) => service.answer(body),
    join: (...call) =>
      service.join(...call).catch((error: unknown) => {
        if (!(error instanceof ResponseStatusError)) reported.add(Object(error))
        throw error
      }),
  }
  // The observer and the caller have got such an error with its transaction's id. The server would log it again.
  const resolver: HandlerExceptionResolver = {
    resolveException: (error) =>
      reported.has(Object(error)) ? new ResponseEntity(500) : undefined,
  }
  // `joinCallers` needs the `Transactions`, which exist only once the coordinator is open.
  const processorOf = (transactions: Transactions<unknown>): BeanFactoryPostProcessor => ({
    postProcessBeanFactory: (factory) =>
      factory.register(...(joinCallers(joining, transactions).beans ?? [])),
  })
  const last = Number.MAX_SAFE_INTEGER
  return [
    beanMethod(BeanFactoryPostProcessor, [Transactions], processorOf, { name: 'callers' }),
    existing(HandlerExceptionResolver, resolver, { name: 'reportedErrors', order: last }),
  ]
}
