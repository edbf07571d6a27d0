/**
 * The odds of one random run. Each run leaves out some kinds of events and favours others, because a bug needs a
 * few kinds, and the rest tend to hide it (Groce et al., 'Swarm Testing', 2012).
 */
import { drawAt, streamSeed } from '@lockstep/process/internal'
import type { Stream } from '../../draws.ts'
import type { Batch } from '../held-messages.ts'
import type { Stimulus } from '../node-states.ts'
import { type DiskFault, type FaultChooser, type MessageFault, messageFaults } from '../round.ts'

const rareWeight = 0.01
/** The weights of timers, requests and held messages, and the lower ones of crashes, which undo progress. */
const weights = [rareWeight, rareWeight, 0.5, 1, 2]
const crashWeights = [0.001, 0.001, 0.2, 0.7]
/** What no bound counts, such as a sync, usually lets a protocol go on. */
const freeWeights = [0.5, 5, 20]
/** The chance that a fault hits one message, or one write. */
const faultRates = [0, 0, 0, 0, 0, 0, 0.04, 0.15]
/** The chance that a round draws the partition anew, and that this splits the cluster. */
const changeRates = [0.15, 0.3, 0.7]
const splitRates = [0.1, 0.6, 0.9]

/** A partition lasts for some rounds, so that one side can go on unnoticed. It loses or holds the messages of each direction. */
interface Partition {
  readonly side: ReadonlySet<string>
  readonly inbound: MessageFault | undefined
  readonly outbound: MessageFault | undefined
}

const crossings = [
  ['partitions', 'partitions'],
  ['partitions', 'partitions'],
  ['partitions', 'partitions'],
  ['delays', undefined],
  [undefined, 'delays'],
] as const

export class RunProfile {
  readonly #stream: Stream
  readonly #servers: readonly string[]
  readonly #weights = new Map<string, number>()
  readonly #messageRates: readonly (readonly [MessageFault, number])[]
  readonly #diskRates: readonly (readonly [DiskFault['is'], number])[]
  readonly #changeRate: number
  readonly #splitRate: number
  readonly #crossing: (typeof crossings)[number]
  /** A fault that hits most messages of a few types, as if a node always failed in one phase. */
  readonly #typeFault: MessageFault | undefined
  readonly #typeSeed: number
  #partition: Partition | undefined

  constructor(stream: Stream, servers: readonly string[]) {
    this.#stream = stream
    this.#servers = servers
    const rated = <Kind>(kind: Kind): readonly [Kind, number] => [kind, oneOf(stream, faultRates)]
    this.#messageRates = (['cuts', 'overlaps', 'delays', 'duplicates'] as const).map(rated)
    this.#diskRates = (['stalls', 'stalls', 'partialWrites'] as const).map(rated)
    this.#changeRate = oneOf(stream, changeRates)
    this.#splitRate = oneOf(stream, splitRates)
    this.#crossing = oneOf(stream, crossings)
    this.#typeFault = stream.chance(0.5) ? oneOf(stream, messageFaults) : undefined
    this.#typeSeed = Math.floor(stream.next() * 2 ** 32)
  }

  /** Draws a kind of stimulus by its weight, and then one of that kind. */
  drawStimulus(choices: readonly (Stimulus | Batch)[]): Stimulus | Batch | undefined {
    const kinds = choices.map(kindOf)
    let chosen: string | undefined
    let total = 0
    for (const kind of new Set(kinds)) {
      const weight = this.#weights.get(kind) ?? oneOf(this.#stream, weightsOf(kind))
      this.#weights.set(kind, weight)
      total += weight
      if (this.#stream.chance(weight / total)) chosen = kind
    }
    return oneOf(
      this.#stream,
      choices.filter((_, at) => kinds[at] === chosen),
    )
  }

  /** Draws the faults of the next round. */
  drawFaults(): () => FaultChooser {
    const { side, inbound, outbound } = this.#nextPartition()
    const seed = Math.floor(this.#stream.next() * 2 ** 32)
    return () => {
      let count = 0
      const next = (): number => drawAt(seed, count++)
      const hits = ([, rate]: readonly [string, number]): boolean => rate > 0 && next() < rate
      return {
        ofMessage: ({ event, message }) => {
          const isCrossing = event.do === 'deliver' && side.has(event.from) !== side.has(event.node)
          const fault = side.has(event.node) ? inbound : outbound
          if (isCrossing && fault !== undefined) return fault
          if (this.#isTarget(message?.type ?? '') && next() < 0.5) return this.#typeFault
          return this.#messageRates.find(hits)?.[0]
        },
        ofDisk: (_, syncs) => {
          const [is] = this.#diskRates.find(hits) ?? []
          return is && { is, syncs: Math.floor(next() * syncs), kept: Math.floor(next() * 2 ** 16) }
        },
      }
    }
  }

  #isTarget(type: string): boolean {
    return this.#typeFault !== undefined && drawAt(streamSeed(this.#typeSeed, type), 0) < 0.25
  }

  #nextPartition(): Partition {
    const stream = this.#stream
    if (this.#partition !== undefined && !stream.chance(this.#changeRate)) return this.#partition
    const sizeMax = Math.floor(this.#servers.length / 2)
    const length = stream.chance(this.#splitRate) ? Math.ceil(stream.next() * sizeMax) : 0
    const side = new Set(Array.from({ length }, () => oneOf(stream, this.#servers)))
    const [inbound, outbound] = stream.chance(0.7) ? this.#crossing : oneOf(stream, crossings)
    this.#partition = { side, inbound, outbound }
    return this.#partition
  }
}

function weightsOf(kind: string): readonly number[] {
  if (kind === 'timeout' || kind === 'sync') return freeWeights
  return kind === 'crashes' || kind === 'lostDisks' ? crashWeights : weights
}

function kindOf(choice: Stimulus | Batch): string {
  return 'messages' in choice ? 'deliver' : (choice.counts ?? choice.input.event.do)
}

export function oneOf<Item>(stream: Stream, items: readonly Item[]): Item {
  return items[Math.floor(stream.next() * items.length)] as Item
}
