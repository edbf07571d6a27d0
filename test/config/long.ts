import { availableParallelism } from 'node:os'
import services from './services.ts'

/** The service and browser tests that take too long for `.ci/run`: `npm run test:long`. */
export default {
  ...services,
  test: {
    ...services.test,
    include: [
      '{packages,apps}/*/test/{services,browser}/long/**/*.test.ts',
      'test/services/long/**/*.test.ts',
    ],
    exclude: [],
    testTimeout: 1_200_000,
    // Most of these start several clusters at once, and leave no idle time.
    maxWorkers: availableParallelism(),
  },
}
