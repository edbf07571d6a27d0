/** Generates ids with the real clock, in one or more OS processes, and checks them together. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { programAt } from '@lockstep/playground/node'
import { FieldTruth, Order, Uniqueness } from '@lockstep/check'
import { SnowflakeLayout } from '@lockstep/idgen'
import type { Verdict } from '@lockstep/process'
import { type Block, type BlocksOptions, blocksOf } from './blocks.ts'
export interface CheckOptions {
  /** The total number of ids. */
  readonly count: number
  readonly processes: number
  /** Whether all processes share one worker id. The checkers must detect that. */
  readonly isWorkerShared: boolean
  /** Called with the number of ids checked so far. */
  readonly onProgress: (checked: number) => void
}

/** The verdicts: ids are unique, increase within each process, and carry the right timestamp and worker id. */
export interface CheckReport {
  readonly ids: number
  readonly unique: Verdict
  readonly ordered: Verdict
  readonly true: Verdict
}

/** Generates and checks the ids. */
export async function checkIds(options: CheckOptions): Promise<CheckReport> {
  const { count, processes, isWorkerShared } = options
  const checker = new IdChecker(options.onProgress)
  const shares = Array.from({ length: processes }, (_, index) => ({
    name: `process ${index + 1}`,
    workerId: isWorkerShared ? 1 : index + 1,
    count: Math.floor((count + index) / processes),
  }))
  const [only] = shares
  if (processes === 1 && only !== undefined) {
    for await (const block of blocksOf(only)) checker.add(only.name, only.workerId, block)
  } else await generateInChildren(shares, checker)
  return checker.report()
}

interface Share extends BlocksOptions {
  readonly name: string
}

/** All processes begin together, so that they make ids at the same time. */
async function generateInChildren(shares: readonly Share[], checker: IdChecker): Promise<void> {
  const { file, nodeArgs } = programAt(new URL('./check-process.ts', import.meta.url))
  const children = shares.map(() =>
    fork(file, {
      execArgv: nodeArgs,
      // Structured cloning keeps the `BigUint64Array`s, which JSON cannot encode.
      serialization: 'advanced',
    }),
  )
  try {
    const ends = Promise.all(children.map(endOf))
    await Promise.race([Promise.all(children.map((child) => once(child, 'message'))), ends])
    for (const [index, child] of children.entries()) {
      const { name, workerId, count } = shares[index] as Share
      child.on('message', (block: Block) => checker.add(name, workerId, block))
      child.send({ workerId, count } satisfies BlocksOptions)
    }
    await ends
  } finally {
    for (const child of children) child.kill()
  }
}

async function endOf(child: ChildProcess): Promise<void> {
  const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null]
  if (code !== 0) throw new Error(`a process that made ids ended with ${signal ?? `code ${code}`}`)
}

class IdChecker {
  readonly #unique = new Uniqueness()
  readonly #order = new Order<bigint>()
  readonly #truth: FieldTruth<bigint>
  readonly #onProgress: (checked: number) => void

  constructor(onProgress: (checked: number) => void) {
    const layout = new SnowflakeLayout()
    this.#truth = new FieldTruth((id: bigint) => layout.fieldsOf(id), { behindMs: 0, aheadMs: 0 })
    this.#onProgress = onProgress
  }

  add(name: string, workerId: number, { ids, fromMs, toMs }: Block): void {
    this.#unique.add(name, ids)
    this.#order.add(name, ids)
    // If two ids have correct fields, and the ids between them are in order, those are correct too.
    for (const id of [ids[0], ids.at(-1)]) {
      if (id !== undefined) this.#truth.add(id, { fromMs, toMs, workerId })
    }
    this.#onProgress(this.#unique.count)
  }

  report(): CheckReport {
    return {
      ids: this.#unique.count,
      unique: this.#unique.verdict(),
      ordered: this.#order.verdict(),
      true: this.#truth.verdict(),
    }
  }
}
