import { trace } from '@lockstep/patterns/lab'
import { expect, test } from 'vitest'
import { tracedCases } from '../../../patterns/test/lab/traced-cases.ts'
import { experiments, words } from '../../src/lab.ts'

tracedCases('framework', experiments, words)

/** The calls of Spring and MyBatis, in the order in which these frameworks make them. */
const sequences = {
  refresh: `prepareRefresh obtainFreshBeanFactory prepareBeanFactory postProcessBeanFactory
    invokeBeanFactoryPostProcessors registerBeanPostProcessors initMessageSource
    initApplicationEventMulticaster onRefresh registerListeners finishBeanFactoryInitialization finishRefresh`,
  'get-bean':
    'getBean doGetBean getSingleton createBean createBeanInstance populateBean initializeBean',
  'bean-life': `postProcessBeforeInstantiation createBeanInstance populateBean setBeanName setBeanFactory
    postProcessBeforeInitialization afterPropertiesSet open postProcessAfterInitialization
    postProcessBeforeDestruction`,
  circle: 'createBeanInstance populateBean getEarlyBeanReference',
  'auto-proxy': `initializeBean invokeAwareMethods postProcessBeforeInitialization invokeInitMethods
    postProcessAfterInitialization wrapIfNecessary findEligibleAdvisors createAopProxy`,
  'proxied-call': 'proxy.sell chain.proceed around before shop.sell',
  dispatch: `doDispatch getHandler getHandlerExecutionChain getHandlerAdapter preHandle handle
    invokeHandlerMethod handleReturnValue postHandle processDispatchResult render afterCompletion`,
  'dispatch, after an error':
    'invokeHandlerMethod processDispatchResult processHandlerException render afterCompletion',
  'two-caches': 'secondLevel.get firstLevel.query database.select commit secondLevel.put',
}

test.each(Object.entries(sequences))(
  '%s has the calls of the original, in its order',
  async (name, sequence) => {
    const experiment = experiments.find(({ id }) => `framework-${name}`.startsWith(id))
    if (experiment === undefined) throw new RangeError(`there is no experiment ${name}`)
    const { lines } = await trace(experiment)
    const scene = name.endsWith('error')
      ? lines.slice(lines.indexOf('== the handler throws =='))
      : lines
    const calls = sequence.split(/\s+/)
    const seen = scene.flatMap((line) => calls.filter((call) => line.includes(`${call}(`)))
    expect([...new Set(seen)]).toEqual(calls)
  },
)
