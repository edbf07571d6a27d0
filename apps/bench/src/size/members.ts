import { readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { type Command, ServerProcess, type TemporaryDirectory } from '@lockstep/servers'
import { residentMegabytes } from '../processes.ts'

/** The three processes of a cluster. Member `at` keeps its data in `directoryOf(at)`. */
export class Members {
  readonly #directory: TemporaryDirectory
  readonly #commandOf: (at: number, isJoining: boolean) => Promise<Command>
  readonly #processes = new Map<number, ServerProcess>()

  constructor(
    directory: TemporaryDirectory,
    commandOf: (at: number, isJoining: boolean) => Promise<Command>,
  ) {
    this.#directory = directory
    this.#commandOf = commandOf
  }

  directoryOf(at: number): string {
    return join(this.#directory.path, String(at))
  }

  async start(at: number, isJoining: boolean = false): Promise<void> {
    this.#processes.set(at, ServerProcess.launch(await this.#commandOf(at, isJoining)))
  }

  async startAll(): Promise<void> {
    for (const at of memberNumbers) await this.start(at)
  }

  /** Kills a member, and removes its data. */
  async wipe(at: number): Promise<void> {
    await this.#processes.get(at)?.kill()
    this.#processes.delete(at)
    await rm(this.directoryOf(at), { recursive: true })
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((one) => one.kill()))
  }

  /** @throws if a member has ended by itself. */
  checkAlive(): void {
    for (const [at, { hasEnded }] of this.#processes) {
      if (hasEnded) throw new Error(`member ${at} has ended`)
    }
  }

  /** The memory of the largest member in MiB: now, or with `VmHWM` at its peak. */
  memory(field?: 'VmHWM'): number {
    return Math.max(
      ...[...this.#processes.values()].map(({ pid }) => residentMegabytes(pid, field)),
    )
  }

  /** The files of the largest member in MiB. */
  async disk(): Promise<number> {
    const sizes = await Promise.all(memberNumbers.map((at) => bytesBelow(this.directoryOf(at))))
    return Math.round(Math.max(...sizes) / 2 ** 20)
  }

  async remove(): Promise<void> {
    await this.killAll()
    await this.#directory.remove()
  }
}

export const memberNumbers: readonly number[] = [0, 1, 2]

async function bytesBelow(directory: string): Promise<number> {
  const names = await readdir(directory, { recursive: true })
  // A server may remove a file meanwhile.
  const files = await Promise.allSettled(names.map((name) => stat(join(directory, name))))
  return files.reduce((sum, file) => sum + (file.status === 'fulfilled' ? file.value.size : 0), 0)
}
