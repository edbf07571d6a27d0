/** The Node APIs that a search uses. On other platforms it cannot read private fields or limit its memory. */
import { platform } from '@lockstep/process/internal'
import { type Captured, ClosureReader, type InspectorSession } from './closure-reader.ts'

interface NodeProcess {
  readonly features: { readonly inspector: boolean }
  getBuiltinModule(name: 'node:inspector'): { readonly Session: new () => InspectorSession }
  memoryUsage: { rss(): number }
  getBuiltinModule(name: 'node:util'): { readonly types: { isProxy(value: unknown): boolean } }
  getBuiltinModule(name: 'node:v8'): {
    setFlagsFromString(flags: string): void
    getHeapStatistics(): { readonly used_heap_size: number; readonly heap_size_limit: number }
  }
}

function nodeProcess(): NodeProcess | undefined {
  const { process } = platform
  return process?.getBuiltinModule === undefined ? undefined : (process as NodeProcess)
}

/** The resident memory of this process in bytes; 0 if it is not known. */
export function residentBytes(): number {
  return nodeProcess()?.memoryUsage.rss() ?? 0
}

/** Whether the engine would soon end the process for lack of heap. */
export function isHeapFull(): boolean {
  const heap = nodeProcess()?.getBuiltinModule('node:v8').getHeapStatistics()
  return heap !== undefined && heap.used_heap_size > 0.7 * heap.heap_size_limit
}

/** Reflection beyond what JavaScript offers. */
export interface Introspection {
  /** The keys under which an object holds its private fields, those of its base classes too. */
  privateKeys(object: object): readonly symbol[]
  isProxy(value: object): boolean
  /** `undefined` if the function cannot be seen. */
  capturedBy(code: object): Captured | undefined
  close(): void
}

/** The values of V8's filter `PRIVATE_NAMES_ONLY`, in newer and in older versions. */
const filters = [32, 64]

class Probe {
  readonly #first = 'first'
  readonly #second = 'second'

  read(): string {
    return this.#both()
  }

  #both(): string {
    return `${this.#first} ${this.#second}`
  }
}

/**
 * Reads private fields through an intrinsic of V8, which needs neither a loader nor a second build. V8 does
 * not guarantee its intrinsics, so a probe comes first. `undefined` if the probe fails.
 */
export function introspection(): Introspection | undefined {
  const process = nodeProcess()
  if (process === undefined) return undefined
  const probe = new Probe()
  const filter = filters.find((one) => {
    try {
      const values = keysOf(process, probe, one).map((key): unknown => Reflect.get(probe, key))
      return values.join(' ') === probe.read()
    } catch {
      return false
    }
  })
  if (filter === undefined) return undefined
  const { types } = process.getBuiltinModule('node:util')
  let reader: ClosureReader | undefined
  return {
    privateKeys: (object) => keysOf(process, object, filter),
    isProxy: (value) => types.isProxy(value),
    capturedBy(code) {
      if (!process.features.inspector) return undefined
      reader ??= new ClosureReader(new (process.getBuiltinModule('node:inspector').Session)())
      return reader.read(code)
    },
    close: () => reader?.close(),
  }
}

function keysOf(process: NodeProcess, object: object, filter: number): readonly symbol[] {
  const v8 = process.getBuiltinModule('node:v8')
  v8.setFlagsFromString('--allow-natives-syntax')
  try {
    // oxlint-disable-next-line typescript/no-implied-eval -- No compiler accepts this syntax.
    const list = new Function('object', `return %GetOwnPropertyKeys(object, ${filter})`)
    const keys = (list as (object: object) => readonly unknown[])(object)
    // The other private symbols mark classes with private methods. Their values must not be touched.
    return keys.filter(
      (key): key is symbol => typeof key === 'symbol' && key.description?.startsWith('#') === true,
    )
  } finally {
    v8.setFlagsFromString('--no-allow-natives-syntax')
  }
}
