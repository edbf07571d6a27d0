/**
 * The odds of one random run. Each run leaves out some kinds of events and favours others, because a bug needs a
 * few kinds, and the rest tend to hide it (Groce et al., 'Swarm Testing', 2012).
 */
import { drawAt, streamSeed } from '@lockstep/process/internal'
import type { Stream } from '../../draws.ts'
import type { Batch } from '../held-messages.ts'
import type { InputEvent } from '../inputs.ts'
import type { Stimulus } from '../node-states.ts'
import { type DiskFault, type FaultChooser, type MessageFault, messageFaults } from '../round.ts'
import { type Ranks, stimulusFeature } from './features.ts'
import { firstInputOf } from './run-tree.ts'

/** The weights of timers, requests and held messages, and the lower ones of crashes, which undo progress. */
const weights = [0.1, 1, 1, 3]
const crashWeights = [0.01, 0.3, 1]
const noveltyPower = 0.5
/** What no bound counts, such as a sync, usually lets a protocol go on. */
const freeWeights = [0.5, 5, 20]
/** The chance that a fault hits one message, or one write. */
const faultRates = [0, 0, 0.04, 0.15]
/** The chance that a round draws the partition anew, and that this splits the cluster. */
const changeRates = [0.1, 0.25, 0.6]
const splitRates = [0.2, 0.7, 0.95]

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
  readonly #tried: Map<number, number>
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

  constructor(stream: Stream, servers: readonly string[], tried: Map<number, number>) {
    this.#tried = tried
    this.#stream = stream
    this.#servers = servers
    const rated = <Kind>(kind: Kind): readonly [Kind, number] => [kind, oneOf(stream, faultRates)]
    this.#messageRates = (['cuts', 'overlaps', 'delays', 'duplicates'] as const).map(rated)
    this.#diskRates = (['stalls', 'stalls', 'partialWrites'] as const).map(rated)
    this.#changeRate = oneOf(stream, changeRates)
    this.#splitRate = oneOf(stream, splitRates)
    this.#crossing = oneOf(stream, crossings)
    this.#typeFault = stream.chance(0.5)
      ? oneOf(stream, [...messageFaults, 'partitions', 'partitions'])
      : undefined
    this.#typeSeed = Math.floor(stream.next() * 2 ** 32)
  }

  /** Draws by the weight of the kind, and prefers what was seldom tried at a server in such a state. */
  drawStimulus(choices: readonly (Stimulus | Batch)[], ranks: Ranks): Stimulus | Batch | undefined {
    const kinds = choices.map(kindOf)
    let chosen: { choice: Stimulus | Batch; feature: number } | undefined
    let total = 0
    for (const choice of choices) {
      const kind = kindOf(choice)
      const { nodeIndex, message, event } = firstInputOf(choice)
      const feature = stimulusFeature(kind + (message?.type ?? ''), ranks, nodeIndex)
      const share =
        (this.#weightOf(kind) * this.#plausibilityOf(event)) /
        kinds.filter((other) => other === kind).length
      const weight = share / (1 + (this.#tried.get(feature) ?? 0)) ** noveltyPower
      total += weight
      if (this.#stream.chance(weight / total)) chosen = { choice, feature }
    }
    if (chosen !== undefined)
      this.#tried.set(chosen.feature, 1 + (this.#tried.get(chosen.feature) ?? 0))
    return chosen?.choice
  }

  /** Most connections close because of a partition. */
  #plausibilityOf(event: InputEvent): number {
    const side = this.#partition?.side
    if (event.do !== 'hang-up' || side === undefined) return 1
    return side.has(event.from) === side.has(event.node) ? 0.3 : 2
  }

  #weightOf(kind: string): number {
    const weight = this.#weights.get(kind) ?? oneOf(this.#stream, weightsOf(kind))
    this.#weights.set(kind, weight)
    return weight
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
    return this.#typeFault !== undefined && drawAt(streamSeed(this.#typeSeed, type), 0) < 0.3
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
