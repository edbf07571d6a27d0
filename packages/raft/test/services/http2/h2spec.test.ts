import { execFile } from 'node:child_process'
import { findProgram, isAvailable } from '@lockstep/servers'
import { expect, onTestFinished, test } from 'vitest'
import { started } from '../../etcd/member.ts'

const hasH2spec = isAvailable(
  'h2spec',
  findProgram('h2spec') !== undefined,
  "Run 'go -C .ci/h2spec install tool', and put Go's bin folder on the PATH.",
)

/** The cases that the gateway misses. */
const misses = [
  // The port also serves HTTP/1.1, and answers what does not begin like the preface with '400 Bad Request'.
  'Sends invalid connection preface',
]

test.runIf(hasH2spec)(
  "the gateway's port passes h2spec's strict tests of HTTP/2 and HPACK",
  async () => {
    const { etcd } = await started()
    const { hostname, port } = new URL(etcd.endpoint)
    const flags = [
      '--strict',
      '--host',
      hostname,
      '--port',
      port,
      '--path',
      '/version',
      '--timeout',
      '20',
    ]
    const report = await new Promise<string>((resolve) => {
      const child = execFile('h2spec', flags, (_, stdout) => resolve(stdout))
      onTestFinished(() => void child.kill('SIGKILL'))
    })
    const failed = new Set(report.matchAll(/× \d+: (.*)/g).map(([, title]) => title))
    expect([...failed]).toEqual(misses)
    expect(report).toContain('146 tests, 145 passed, 0 skipped')
  },
  120_000,
)
