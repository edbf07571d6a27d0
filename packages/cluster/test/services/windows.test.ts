import { ChildProcess } from 'node:child_process'
import files, { readFile } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Cluster, type NodeProgram } from '../../src/index.ts'
import { logFileOf } from '../../src/log/log-file.ts'
import { lab } from '../counter.ts'

const program: NodeProgram = {
  file: fileURLToPath(new URL('../counter-node.ts', import.meta.url)),
  nodeArgs: ['--conditions=@lockstep/source'],
}

test('a supervisor on Windows refuses to pause a node, and stops one gracefully without a signal', async () => {
  const { platform } = process
  const kill = vi.spyOn(ChildProcess.prototype, 'kill')
  // Windows opens a directory for writing in order to sync it, which Linux refuses.
  const { open } = files
  const opening = vi.spyOn(files, 'open').mockImplementation(async (path, flags) => {
    const isDirectory = flags === 'r+' && (await files.stat(path)).isDirectory()
    return open(path, isDirectory ? 'r' : flags)
  })
  syncBuiltinESMExports()
  Object.defineProperty(process, 'platform', { value: 'win32' })
  onTestFinished(() => {
    Object.defineProperty(process, 'platform', { value: platform })
    kill.mockRestore()
    opening.mockRestore()
    syncBuiltinESMExports()
  })
  await inDirectory(async (directory) => {
    const cluster = await Cluster.start({ program, lab, cluster: 'test', nodes: 2, directory })
    try {
      await expect(cluster.apply({ do: 'pause', node: 'n1' })).rejects.toThrow(
        'Windows cannot pause a process.',
      )
      await cluster.apply({ do: 'stop', node: 'n1' })
      expect(cluster.status().map(({ standing }) => standing)).toEqual(['down', 'up'])
      expect(await readFile(logFileOf(join(directory, 'n1')), 'utf8')).toContain(
        'was asked to stop',
      )
    } finally {
      await cluster.stop()
    }
  })
  expect(kill).not.toHaveBeenCalled()
})
