/** Goes through the flags that etcd itself lists, as variables. */
import { spawnSync } from 'node:child_process'
import { findProgram, hasServer } from '@lockstep/servers'
import { Command } from 'commander'
import { expect, onTestFinished, test, vi } from 'vitest'
import { etcdFlags } from '../../../src/raft/etcd-flags.ts'
import { ignoredVariables } from '../../../src/raft/etcd-variables.ts'

function effectOf(flag: string, value = 'other'): string {
  const name = `ETCD_${flag.replaceAll('-', '_').toUpperCase()}`
  try {
    return ignoredVariables(etcdFlags(), { [name]: value }).includes(name) ? 'named' : 'quiet'
  } catch (error) {
    if (!String(error).includes(name)) throw error
    return 'refused'
  }
}

test.runIf(hasServer('etcd'))(
  'each variable is read, refused or named, and none about access is only named',
  () => {
    const { stdout, stderr } = spawnSync(findProgram('etcd')!, ['--help'], { encoding: 'utf8' })
    const flags = Array.from(`${stdout}${stderr}`.matchAll(/^ +--([\w-]+)/gm), ([, flag]) => flag!)
    const read = etcdFlags().map((option) => option.name())
    expect(flags).toContain('client-crl-file')
    expect(flags.filter((flag) => effectOf(flag) === 'quiet' && !read.includes(flag))).toEqual([])
    const ofAccess = flags.filter((flag) => /cert|crl|tls|ca-|cipher|allow|whitelist/.test(flag))
    expect(ofAccess.filter((flag) => effectOf(flag) === 'named')).toEqual([])
  },
)

test("a variable with etcd's default is only named, and an empty one is not set", () => {
  expect([effectOf('auto-tls', 'False'), effectOf('client-crl-file', '')]).toEqual([
    'named',
    'quiet',
  ])
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('ETCD_CERT_FILE', '')
  vi.stubEnv('ETCD_NAME', 'a')
  const command = etcdFlags().reduce((all, one) => all.addOption(one), new Command().exitOverride())
  const { certFile, name } = command.parse([], { from: 'user' }).opts()
  expect([certFile, name]).toEqual([undefined, 'a'])
})
