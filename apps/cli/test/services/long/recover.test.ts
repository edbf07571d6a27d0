import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { lockstep, startLockstep } from '../../command.ts'

test('a survivor founds a new cluster, and the old disks are put aside', {
  timeout: 180_000,
}, async () => {
  await inDirectory(async (directory) => {
    const cluster = ['cluster', 'raft', '--dir', directory]
    const recover = (node: string, ...more: readonly string[]): ReturnType<typeof lockstep> =>
      lockstep(['kv', 'recover', node, '--cluster', directory, ...more])
    const { child, finished, line } = startLockstep(cluster)
    child.stdin?.write('put x 1\n')
    await line('put x = 1')
    expect((await recover('n1', '--accept-loss')).stderr).toContain('in use by process')
    child.stdin?.end()
    await finished

    await rm(join(directory, 'n2'), { recursive: true })
    expect(await recover('n2')).toMatchObject({ code: 2, stdout: '' })
    expect(await recover('../n1')).toMatchObject({ code: 2, stdout: '' })
    const asked = await recover('n1')
    expect(asked.stdout).toMatch(/^The log of n1 ends with entry \d+ of term \d+\.\n/)
    expect(asked.stdout).toContain('Pass --accept-loss to proceed.')
    expect(await readdir(directory)).toEqual(['n1', 'n3'])

    const done = await recover('n1', '--accept-loss', '--after', String(2 ** 50))
    expect(done).toMatchObject({ code: 0, stderr: '' })
    expect(done.stdout).toMatch(
      /The old disks are in n3\.\d+\.old\. No node may start from them\.\n$/,
    )
    const again = await lockstep(cluster, { input: 'get x\nadd n3\nput x 2\nmembers\n' })
    expect(again.stdout).toContain('1 node in')
    expect(again.stdout).toContain('get x → 1\nn3 runs, has caught up, and votes.\nput x = 2\n')
    const backup = join(directory, 'backup')
    const restarted = startLockstep(cluster)
    restarted.child.stdin?.write('get x\n')
    await restarted.line('get x → 2')
    const saved = await lockstep(['kv', 'snapshot', 'save', backup, '--cluster', directory])
    restarted.child.stdin?.end()
    await restarted.finished
    expect(Number(/revision (\d+)/.exec(saved.stdout)?.[1])).toBeGreaterThan(2 ** 50)
  })
})
