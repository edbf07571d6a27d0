/** One caller of a replicated store. It has one operation under way at a time. */
export interface Lane {
  /** Resolves when the write is acknowledged, and rejects if that is unknown. */
  put(key: string, value: string): Promise<void>
  /** The usual read of the store. */
  get(key: string): Promise<void>
  /** Adds a node whose name begins with the key. Only a tree has this. */
  create?(key: string, value: string): Promise<void>
}

export type Operation = keyof Lane

/** How long a load runs. */
export interface Span {
  readonly warmUpMs: number
  readonly measureMs: number
}

export interface Measured {
  readonly perSecond: number
  readonly p50Ms: number
  readonly p99Ms: number
}

const value = 'v'.repeat(256)

/** Writes every key once, so that later writes overwrite a key and reads find one. */
export async function fill(lanes: readonly Lane[], keys: number): Promise<void> {
  let next = 0
  const work = async (lane: Lane): Promise<void> => {
    while (next < keys) await lane.put(keyAt(next++), value)
  }
  await Promise.all(lanes.map(work))
}

/** Is called when the measured time begins, and when it ends. */
export interface Edges {
  begins(): void
  ends(): void
}

/**
 * Runs a closed loop in every lane, and counts the operations that end within the measured time,
 * whenever they began. To leave out those that began earlier would cost a slow store more than a quick
 * one.
 */
export async function measure(
  lanes: readonly Lane[],
  operation: Operation,
  keys: number,
  { warmUpMs, measureMs }: Span,
  edges: Edges,
): Promise<Measured> {
  const latencies: number[] = []
  const from = performance.now() + warmUpMs
  const until = from + measureMs
  const timers: NodeJS.Timeout[] = []
  const edge = (atMs: number, reached: () => void): Promise<void> =>
    new Promise((resolve) => {
      timers.push(setTimeout(() => resolve(reached()), atMs))
    })
  const begun = edge(warmUpMs, () => edges.begins())
  const over = edge(warmUpMs + measureMs, () => edges.ends())
  let next = 0
  const loop = async (lane: Lane): Promise<void> => {
    const operate = lane[operation]?.bind(lane)
    if (operate === undefined) throw new Error(`this store has no ${operation}`)
    for (let began = performance.now(); began < until; ) {
      // A fixed stride through the keys spreads them out, and is the same for every store.
      next = (next + 61_803) % keys
      await operate(keyAt(next), value)
      const ended = performance.now()
      if (ended >= from && ended <= until) latencies.push(ended - began)
      began = ended
    }
  }
  try {
    await Promise.all([begun, over, ...lanes.map(loop)])
  } finally {
    for (const timer of timers) clearTimeout(timer)
  }
  latencies.sort((a, b) => a - b)
  const quantile = (share: number): number =>
    Math.round((latencies[Math.floor(latencies.length * share)] ?? 0) * 100) / 100
  return {
    perSecond: Math.round((latencies.length / measureMs) * 1000),
    p50Ms: quantile(0.5),
    p99Ms: quantile(0.99),
  }
}

function keyAt(number: number): string {
  return `key-${number.toString().padStart(10, '0')}`
}
