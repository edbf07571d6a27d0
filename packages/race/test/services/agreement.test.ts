import { hasServer } from '@lockstep/servers'
import { describe, test } from 'vitest'
import { expectAgreement } from './agreement.ts'

const invariant = 'select count(*) <= 1 from orders'

// Each asks the server a job's own query.
describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))(
  'the model agrees with MariaDB or MySQL',
  () => {
    test.each([
      ['a race behind an outbox', { worker: 'outbox racy', invariant }, 'violated'],
      [
        'a row that is due in half an hour',
        { worker: 'outbox racy', invariant, job: { delayMs: 1_800_000 }, bound: 0 },
        'undecided',
      ],
    ])('on %s', (_, service, verdict) => expectAgreement(service, verdict))
  },
)
