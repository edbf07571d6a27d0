import { IdError, type RememberedWorker, type WorkerMemory } from '@lockstep/idgen'
import { readIfExists, writeDurably } from './durable-file.ts'

/**
 * Keeps the worker id of a node in a file: one line of JSON. Only one process may use the file at a
 * time. The file must still be there after a restart.
 */
export class FileWorkerMemory implements WorkerMemory {
  readonly #path: string

  constructor(path: string) {
    this.#path = path
  }

  /** @throws {IdError} `unavailable` if the file exists but does not hold a worker id. */
  async load(): Promise<RememberedWorker | undefined> {
    const text = await readIfExists(this.#path)
    if (text === undefined) return undefined
    const worker = parseWorker(text)
    if (worker !== undefined) return worker
    const remedy =
      'delete the file when the registry answers and the clock is later than all ids of this node'
    throw new IdError('unavailable', `${this.#path} does not hold a worker id: ${remedy}`)
  }

  async save(worker: RememberedWorker): Promise<void> {
    await writeDurably(this.#path, `${JSON.stringify(worker)}\n`)
  }
}

function parseWorker(text: string): RememberedWorker | undefined {
  let found: unknown
  try {
    found = JSON.parse(text)
  } catch {
    return undefined
  }
  if (typeof found !== 'object' || found === null) return undefined
  const { node, workerId, markMs, layouts } = found as Partial<
    Record<keyof RememberedWorker, unknown>
  >
  if (typeof node !== 'string' || !isCount(workerId)) return undefined
  if (markMs !== undefined && typeof markMs !== 'number') return undefined
  if (layouts === undefined) return { node, workerId, markMs }
  return isStringArray(layouts) ? { node, workerId, markMs, layouts } : undefined
}

const isStringArray = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0
