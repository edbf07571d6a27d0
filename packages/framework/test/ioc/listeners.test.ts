import { expect, test } from 'vitest'
import { ApplicationContext, ApplicationListener, component } from '../../src/ioc/index.ts'

test('an event asks only for the listeners of its class, also while the context closes', async () => {
  let created = 0
  class Listener {
    readonly eventType = Date
    readonly number = ++created
    onApplicationEvent() {}
  }
  const context = new ApplicationContext({
    beans: [component(Listener, [], { provides: [ApplicationListener], scope: 'prototype' })],
  })
  await context.refresh()
  await context.publishEvent(new Map())
  expect(created).toBe(1)
  await context.publishEvent(new Date(0))
  await context.close()
  await context.publishEvent(new Map())
  expect(created).toBe(2)
})
