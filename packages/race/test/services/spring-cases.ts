/** The designs of the Spring Boot service in `spring/`. Each one's verdict follows from its code. */
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { hasMaven, hasServer, temporaryDirectory } from '@lockstep/servers'
import { beforeAll, describe, expect, test } from 'vitest'
import { raceReport } from '../../src/index.ts'
import { settingsOf, shareService } from '../../src/internal.ts'
import { runBuild } from '../../src/service/build.ts'
import { allDone, atMostOne, exactly, hasRabbitmq, paidStays } from './queue.ts'

const buy = (route, ...buyers) =>
  buyers.map((buyer) => `POST /${route}${route.includes('?') ? '&' : '?'}buyer=${buyer}`)
const one = (route) => buy(route, 1)
const two = (route) => buy(route, 1, 2)
const twice = (route) => buy(route, 1, 1)
const fresh = 'select price = :after from item'
const after = ['GET /price']
const [redeliver, expire] = [{ faults: ['redeliver'] }, { faults: ['expire'] }]

/** By profile. A case has its name, its finding if it is wrong, its requests, its invariant, and further fields. */
export const springCases = {
  locks: [
    ['an unlock before the commit', 'invariant', two('lock-in-transaction'), atMostOne],
    ['an unlock after the commit', undefined, two('lock'), atMostOne],
    ['a lock in a pause', 'invariant', two('lock'), atMostOne, { faults: ['pause'] }],
    ['a lock in a crash', undefined, two('lock'), atMostOne, { faults: ['crash'], bound: 1 }],
    ['a lease', undefined, two('lease'), atMostOne],
    ['a lease that ends', 'invariant', two('lease'), atMostOne, expire],
    [
      'a guarded write after a lease',
      undefined,
      two('lease?guarded=true'),
      atMostOne,
      { ...expire, bound: 1 },
    ],
    ['a monitor on two replicas', 'invariant', two('monitor'), atMostOne],
    [
      'a monitor within the transaction',
      'invariant',
      two('monitor-in-transaction'),
      atMostOne,
      { replicas: 1 },
    ],
    ['a monitor around the transaction', undefined, two('monitor'), atMostOne, { replicas: 1 }],
    ['@Async before the commit', 'invariant', two('async-in-transaction'), allDone],
    ['@Async after the commit', undefined, two('async'), allDone],
    ['a sale in @Async', 'invariant', two('async-sale'), atMostOne],
    ['a cache', 'invariant', [...after, 'POST /price?price=20'], fresh, { after }],
    [
      'a locked cache',
      undefined,
      ['GET /locked-price', 'POST /locked-price?price=20'],
      fresh,
      { after },
    ],
  ],
  stream: [
    ['a check before a stream', 'invariant', two('stream-check'), atMostOne],
    ['a script before a stream', undefined, two('stream-script'), exactly(1)],
  ],
  rabbitmq: [
    ['a message before the commit', 'invariant', two('order-in-transaction?queue=finish'), allDone],
    ['a message after the commit', undefined, two('order?queue=finish'), allDone, { bound: 1 }],
    [
      'an early message that is requeued',
      undefined,
      one('order-in-transaction?queue=finish-or-requeue'),
      allDone,
    ],
    [
      'a crash before the message',
      'invariant',
      one('order?queue=finish'),
      allDone,
      { faults: ['crash'] },
    ],
    ['a plain listener', undefined, two('publish?queue=order'), exactly(2), { bound: 1 }],
    [
      'a redelivery to a plain listener',
      'invariant',
      two('publish?queue=order'),
      exactly(2),
      redeliver,
    ],
    [
      'a double click on a checking listener',
      'invariant',
      twice('count?queue=order-after-check'),
      atMostOne,
    ],
    [
      'a redelivery to a checking listener',
      'invariant',
      one('publish?queue=order-after-check'),
      exactly(1),
      redeliver,
    ],
    [
      'a redelivery to a unique key',
      undefined,
      twice('confirm?queue=order-once'),
      exactly(1),
      { ...redeliver, bound: 1 },
    ],
    [
      "SETNX on the requests' connection",
      undefined,
      twice('count?queue=order-after-setnx'),
      exactly(1),
      { bound: 1 },
    ],
    ['a dead letter', undefined, one('order?queue=reject'), allDone, redeliver],
    [
      'a payment against a cancellation',
      'invariant',
      [...one('order?queue=unpaid'), ...one('pay')],
      paidStays,
      expire,
    ],
    [
      'a payment against a guarded cancellation',
      undefined,
      [...one('order?queue=unpaid-guarded'), ...one('pay')],
      paidStays,
      { ...expire, bound: 1 },
    ],
    [
      'a message that always fails',
      'endless-requeue',
      one('publish?queue=finish-or-requeue'),
      allDone,
    ],
  ],
}

/** Builds the service, and searches each group of cases on replicas that have its profiles. */
export function describeSpring(groups) {
  const hasPrograms = hasMaven() && hasServer('mariadb') && hasServer('redis') && hasRabbitmq()
  const timeout = 900_000
  describe.skipIf(!hasPrograms)('on Spring Boot', { timeout }, () => {
    let directory
    const settingsFor = (profiles, file) =>
      settingsOf({
        directory,
        start: 'java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/fixture.jar',
        env: { SPRING_PROFILES_ACTIVE: profiles },
        schema: 'schema.sql',
        keys: ['SET stock 1', 'XGROUP CREATE sales g 0 MKSTREAM'],
        rabbitmq: profiles.includes('rabbitmq'),
        ready: 'GET /stock',
        requests: ['GET /stock'],
        refusal: 'false',
        replicas: 2,
        settleMs: 1_000,
        ...file,
      })

    beforeAll(async () => {
      const folder = await temporaryDirectory('race-spring-')
      directory = folder.path
      await cp(join(import.meta.dirname, 'spring'), directory, { recursive: true })
      await runBuild('mvn -B -q package', await settingsFor(''), AbortSignal.timeout(timeout))
      return () => folder.remove()
    }, timeout)

    describe.for(Object.entries(groups))('with the profile %s', ([profiles, cases]) => {
      let service
      beforeAll(async () => {
        service = await shareService(await settingsFor(profiles), new AbortController().signal)
        return () => service.close()
      }, timeout)

      test.for(cases)('%s', async ([, type, requests, invariant, more], { signal, annotate }) => {
        const settings = await settingsFor(profiles, { requests, invariant, ...more })
        const result = await service.search(settings, { signal, replays: 2 })
        await annotate(raceReport(result))
        const { verdict, finding, doubts } = result
        expect([verdict, finding?.type, doubts]).toEqual([
          type ? 'violated' : 'nothing-found',
          type,
          [],
        ])
      })
    })
  })
}
