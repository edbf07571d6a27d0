/** Heap tuning for servers that keep their data in memory. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

const mebibyte = 1024 * 1024
/** About how much garbage may pile up between two full collections of a heap that is not large. */
const garbageBytes = 32 * mebibyte
const descriptor = /\/dev\/(fd\/|stdin)|\/proc\/self\/fd\//
const growingPercent = { min: 10, max: 60 }

/**
 * By default V8 lets the nursery grow to a multiple of a small store, and the heap to four times its content.
 * Unlike `--max-semi-space-size`, these flags still work in a running process.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--semi-space-growth-factor=1')
  const adjust = (): void => {
    const wanted = Math.round((100 * garbageBytes) / getHeapStatistics().used_heap_size)
    const percent = Math.min(growingPercent.max, Math.max(growingPercent.min, wanted))
    setFlagsFromString(`--heap-growing-percent=${percent}`)
  }
  adjust()
  setInterval(adjust, 1000).unref()
}

/**
 * Loading the modules grows the nursery, and an idle server never collects again. This gives that memory back, about
 * a tenth of the process. It takes time in proportion to the heap, so call it before any data is loaded.
 */
export function releaseStartupMemory(): void {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as NodeJS.GCFunction
  collect({ type: 'major', flavor: 'last-resort' })
}

/**
 * Re-executes this process with a heap of at least `bytes`, under the same process id. Returns if the heap is
 * large enough, if the user has chosen its size, or if the process cannot be replaced.
 */
export function enlargeHeap(bytes: number): void {
  const { execArgv, execPath, argv, env } = process
  const isChosen = /--max[-_]old[-_]space[-_]size/.test(
    [...execArgv, env['NODE_OPTIONS']].join(' '),
  )
  if (isChosen || getHeapStatistics().heap_size_limit >= bytes) return
  // `execve` does not work on Windows, and would close the channel to a parent.
  if (process.platform === 'win32' || process.send !== undefined) return
  // It would also close inherited descriptors, and lose what was read from a pipe.
  if ([...argv, ...Object.values(env)].some((word) => descriptor.test(word ?? ''))) return
  const flag = `--max-old-space-size=${Math.ceil(bytes / mebibyte)}`
  process.execve?.(execPath, [execPath, ...execArgv, flag, ...argv.slice(1)], env)
}
