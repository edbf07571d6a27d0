import { freePorts } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { started } from './member.ts'

test.each([
  [{}, []],
  [{ bootstrapDelayMs: 1 }, ['waits for an existing cluster before it bootstraps one']],
])(
  'a sole member on a fixed loopback port waits only if it is told to: %o',
  async (options, logged) => {
    const [port] = await freePorts(1)
    const { warnings } = await started({ id: 'n1', peers: { n1: `127.0.0.1:${port}` }, ...options })
    expect(warnings).toEqual(logged)
  },
)
