import { availableParallelism } from 'node:os'
import services from './services.ts'

/** These do not depend on the SQL server, so they run once, on MySQL. */
export const onlyOnMysql: string[] = [
  'apps/cli/test/services/long/race-{design-flag,designs,shop}.test.ts',
  'apps/playground/test/services/long/listings-on-mysql.test.ts',
  'packages/shop/test/services/long/chaos.test.ts',
  'packages/race/test/services/long/{causes,cleanup,cost,first-attempt,not-connected,traps}.test.ts',
]

/** The service and browser tests that take too long for `.ci/run`: `npm run test:long`. */
export default {
  ...services,
  test: {
    ...services.test,
    include: [
      '{packages,apps}/*/test/{services,browser}/long/**/*.test.ts',
      'test/services/long/**/*.test.ts',
    ],
    exclude: onlyOnMysql,
    testTimeout: 1_200_000,
    // Most of these start several clusters at once, and leave no idle time.
    maxWorkers: availableParallelism(),
  },
}
