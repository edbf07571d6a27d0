import { hasServer } from '@lockstep/servers'
import { describe, expect, test } from 'vitest'
import { deployProbe, probeCommand } from '../probe.ts'

describe.skipIf(!hasServer('mariadb'))(
  'a service that never connects to MariaDB or MySQL',
  { timeout: 120_000 },
  () => {
    test('gets no request but "ready"', async () => {
      const file = { start: `${probeCommand} lazy`, ready: 'GET /env', setup: ['POST /echo'] }
      await expect(deployProbe(file)).rejects.toMatchObject({
        code: 'not-connected',
        output: ['/env'],
      })
    })
  },
)
