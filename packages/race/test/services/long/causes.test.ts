/** The reports of whole searches, whose steps come from the real servers. */
import { dirname } from 'node:path'
import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { race } from '../../../src/race.ts'
import { raceReportPage } from '../../../src/report/page.ts'
import { raceReport } from '../../../src/report/terminal.ts'

const both = (route) => [`POST /${route}/1`, `POST /${route}/2`]

describe.skipIf(!hasServer('mariadb') || !hasServer('redis'))('on MariaDB or MySQL', () => {
  test.for([
    {
      what: 'a snapshot that is older than the lock',
      requests: both('snapshot'),
      invariant: 'select count(*) = 1 from orders',
      says: [/snapshot, which A took in step 1/, /serial run after B: \(sold=1\)/],
    },
    {
      what: 'a write of every column of the second row',
      requests: ['POST /view/2', 'POST /sell/2'],
      invariant: "select state = '已售' from item where id = 2",
      says: [
        /putting back state=在售\./,
        /2 rows, among them \(id=2, state=在售, … 9 more columns\)/,
      ],
    },
    {
      what: 'a deadlock on a parent row',
      requests: both('review'),
      invariant: 'select count(*) = 2 from review',
      says: [
        /B waited for a lock on item that A had held since step 1/,
        /that B had held since step 2/,
        /foreign keys/,
      ],
    },
    {
      what: 'a deadlock on a gap',
      requests: both('cart'),
      invariant: 'select count(*) = 2 from cart',
      says: [/that A had held since step 1/, /that B had held since step 2/, /gap lock/],
    },
    {
      what: 'two pollers that take one job',
      worker: 'poller',
      requests: both('job'),
      invariant: 'select count(*) = count(distinct buyer) from orders',
      says: [/Two workers polled job/, /(\* poll: select id from job[^]*){2}/],
    },
    {
      what: 'a job that is queued before its commit',
      worker: 'consumer',
      requests: both('enqueue'),
      invariant: 'select count(*) = 0 from orders where is_done = 0',
      says: [
        /^- (.) queued a job in step \d+, before its commit\. [^.]* see \1's write of step \d+\.$/m,
      ],
    },
  ])(
    'the report explains $what',
    { timeout: 180_000 },
    async ({ worker = '', requests, invariant, says }, { signal }) => {
      const start = `"${process.execPath}" causes-service.ts ${worker}`
      const file = {
        directory: dirname(import.meta.dirname),
        start,
        schema: 'causes.sql',
        settleMs: 500,
      }
      const result = await race({ ...file, requests, invariant }, { replays: 1, signal })
      const text = raceReport(result, { width: 400 })
      expect(result.verdict).toBe('violated')
      for (const sentence of says) expect(text).toMatch(sentence)
      expect(raceReportPage(result)).not.toContain('hash-of')
    },
  )
})
