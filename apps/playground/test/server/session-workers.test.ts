import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { programAt } from '../../src/node/program.ts'

test('a worker that waits loads no native code, so the server may end it at any moment', async () => {
  const source = new URL('../../src/session/worker-thread.ts', import.meta.url)
  const program = `
    process.dlopen = (_, file) => console.log(file)
    import(${JSON.stringify(source)}).catch(({ message }) => console.log(message))`
  const args = [...programAt(source).nodeArgs, '--eval', program]
  const { stdout } = await promisify(execFile)(process.execPath, args)
  expect(stdout).toBe('this file is a worker of the server\n')
})
