import { vi } from 'vitest'
import { program } from '../src/program.ts'
import { exit, usageMessageOf } from '../src/terminal/usage.ts'
import type { Finished } from './command.ts'

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** The command's own handlers, which must neither reach the test runner nor outlive the command. */
let handlers: (readonly [signal: string | symbol, handler: () => void])[] = []

/** Delivers Ctrl-C to the command that is running in this process. */
export function interrupt(): void {
  for (const [signal, handler] of handlers) if (signal === 'SIGINT') handler()
}

/** Runs a command in this process, which saves the second or two that its start takes. */
export async function inProcess(...args: string[]): Promise<Omit<Finished, 'signal'>> {
  const output = { stdout: '', stderr: '' }
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => {
      output[name] += String(text)
      return true
    }),
  )
  const on = process.on.bind(process)
  const listening = vi.spyOn(process, 'on').mockImplementation((event, handler) => {
    if (!signals.some((signal) => signal === event)) return on(event, handler)
    handlers.push([event, handler])
    return process
  })
  const { exitCode } = process
  try {
    await (await program(args[0])).parseAsync(args, { from: 'user' })
    return { code: Number(process.exitCode ?? exit.expected), ...output }
  } catch (error) {
    const misuse = usageMessageOf(error)
    if (misuse === undefined) throw error
    return { code: exit.usage, stdout: output.stdout, stderr: output.stderr + misuse }
  } finally {
    for (const spy of [...spies, listening]) spy.mockRestore()
    handlers = []
    process.exitCode = exitCode
  }
}
