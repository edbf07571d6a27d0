import type { Message, Process } from '@lockstep/process'
import type { Invariants, Lab } from './lab/lab.ts'
import type { SimNode } from './node.ts'
import type { ClockSettings, DiskSettings, NetworkSettings } from './scenario.ts'
import type { Sites } from './sites.ts'
import type { Keeping } from './trace.ts'

export interface WorldOptions {
  readonly seed: number
  readonly forced?: Readonly<Record<string, number>>
  readonly net: NetworkSettings
  readonly sites?: Sites
  readonly disk: DiskSettings
  readonly clocks: ClockSettings
  readonly keeping: Keeping
  /** Freezes everything that is sent or stored, so that a process that changes it throws. */
  readonly freeze: boolean
  readonly invariants?: Invariants
  /** Whether messages and writes are encoded and decoded on their way, as a live host does it. */
  readonly encodes?: boolean
  /** The relative processing cost of a message, or of a timer if there is none. 1 by default. */
  readonly effort?: ((process: Process, message: Message | undefined) => number) | undefined
  readonly delayOf?: Lab['delayOf']
  /** Called after every step of a process, with the row that began the step. */
  readonly onStep?: (node: SimNode, row: number) => void
}
