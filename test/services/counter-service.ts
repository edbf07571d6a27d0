import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname } from 'node:path'

/** An answer of the service in the README of Raft. */
interface Counted {
  readonly count: number
  readonly leader?: string
}

/** One process of the service in the README of Raft, as its operator and its callers see it. */
export class CounterService {
  readonly id: string
  readonly #file: string
  readonly #port: number
  readonly #peers: readonly string[]
  #hasStarted = false
  #end: ((signal: NodeJS.Signals) => Promise<unknown>) | undefined

  constructor(file: string, id: string, port: number, peers: readonly string[]) {
    this.id = id
    this.#file = file
    this.#port = port
    this.#peers = peers
  }

  start(): void {
    const child = spawn(
      process.execPath,
      [this.#file, this.id, String(this.#port), ...this.#peers],
      {
        cwd: dirname(this.#file),
        env: { SECRET: 'of this test', ...(!this.#hasStarted && { BOOTSTRAP: '1' }) },
        stdio: ['ignore', 'ignore', 'inherit'],
      },
    )
    this.#hasStarted = true
    const exit = once(child, 'exit')
    this.#end = async (signal) => {
      child.kill(signal)
      await exit
      return child.exitCode ?? child.signalCode
    }
  }

  /** Sends a signal, and returns the exit code or the signal that ended the process. */
  async end(signal: NodeJS.Signals): Promise<unknown> {
    return this.#end?.(signal)
  }

  /** `refused` means that nothing was done. After `unknown`, the request may have counted. */
  async ask(method: 'GET' | 'POST'): Promise<Counted | 'refused' | 'unknown'> {
    try {
      const response = await fetch(`http://127.0.0.1:${this.#port}`, { method })
      if (response.ok) return (await response.json()) as Counted
      return response.status === 503 ? 'refused' : 'unknown'
    } catch (error) {
      const { cause } = error as { readonly cause?: NodeJS.ErrnoException }
      return cause?.code === 'ECONNREFUSED' ? 'refused' : 'unknown'
    }
  }
}
