import { Snowflake } from '@lockstep/idgen'

/** One generator's share of the work. */
export interface BlocksOptions {
  readonly workerId: number
  readonly count: number
}

/** Consecutive ids of one generator, with the interval in which it generated them. */
export interface Block {
  readonly ids: BigUint64Array
  /** Milliseconds of Unix time, by the clock of the process that made the ids. */
  readonly fromMs: number
  readonly toMs: number
}

const idsPerBlock = 65_536

/** Every nth block is generated one id at a time, which exercises another code path. */
const unbatchedEvery = 8

/** Generates ids with the real clock, as fast as the layout allows and never ahead of the clock. */
export async function* blocksOf({ workerId, count }: BlocksOptions): AsyncGenerator<Block> {
  const snowflake = new Snowflake({ worker: workerId })
  for (let made = 0, block = 0; made < count; block += 1) {
    const ids = new BigUint64Array(Math.min(idsPerBlock, count - made))
    const fromMs = Date.now()
    if (block % unbatchedEvery === unbatchedEvery - 1) {
      for (let at = 0; at < ids.length; at += 1) ids[at] = await nextOf(snowflake)
    } else await snowflake.nextInto(ids)
    made += ids.length
    yield { ids, fromMs, toMs: Date.now() }
  }
}

/** Returns the next id, usually synchronously. Waits if spinning was not enough. */
function nextOf(snowflake: Snowflake): bigint | Promise<bigint> {
  try {
    return snowflake.nextSync()
  } catch {
    return snowflake.next()
  }
}
