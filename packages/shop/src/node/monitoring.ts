import { Environment } from '@lockstep/framework/ioc'
import { controller, getMapping } from '@lockstep/framework/mvc'
import { allObservers, logObserver, metricsObserver } from '@lockstep/process/observe'

const metrics = metricsObserver()

/** Gets the events of transactions, locks and ids. */
export const observer = allObservers(logObserver(), metrics)

/** Serves their metrics to Prometheus. */
export const metricsRoute = controller(Environment, [
  getMapping('/metrics', [], () => metrics.text()),
])
