/** The kinds of faults, and whether one would change anything. One that would not counts as skipped. */
import { type Fault, unreachable } from '@lockstep/process'
import { microseconds } from '../clock.ts'
import type { SimNode } from '../node.ts'
import { SimClient } from '../sim-client.ts'
import type { Link } from '../topology.ts'
import type { Effect } from './log.ts'

export type Undo = () => void

/** A fault that was injected. */
export interface Injection {
  readonly effects: readonly Effect[]
  readonly undo?: Undo | undefined
  /** Called when a heal has ended it in place of `undo`. */
  readonly cancel?: () => void
}

/** A fault that targets a participant rather than a link. */
export type ParticipantFault = Extract<
  Fault,
  {
    do:
      | 'crash'
      | 'stop'
      | 'restart'
      | 'pause'
      | 'resume'
      | 'stall'
      | 'clock'
      | 'throttle'
      | 'lose-disk'
      | 'swap-disk'
  }
>

const linkFaults = [
  'cut',
  'mend',
  'isolate',
  'partition',
  'slow',
  'lose',
  'hold',
  'release',
] as const

export type LinkFault = Extract<Fault, { do: (typeof linkFaults)[number] }>

export function isLinkFault(fault: Fault): fault is LinkFault {
  return linkFaults.some((one) => one === fault.do)
}

/** The kind of a fault, as a profile names it. */
export function kindOf(fault: Fault): string {
  if (fault.do === 'crash' && fault.inSnapshot === true) return 'crash-in-snapshot'
  return fault.do === 'cut' && fault.both !== true ? 'cut-one-way' : fault.do
}

/** Whether a fault affects a participant. Clients have no disk and cannot be throttled. */
export function changesParticipant(fault: ParticipantFault, target: SimNode | SimClient): boolean {
  const node = target instanceof SimClient ? undefined : target
  switch (fault.do) {
    case 'crash':
      return fault.inSnapshot === true ? node !== undefined : target.state !== 'down'
    case 'stop':
      if (node === undefined) return target.state !== 'down'
      return node.state === 'up' && node.running?.isStopping === false
    case 'restart':
      return target.state === 'down' && node?.isRemoved !== true
    case 'pause':
      return target.state === 'up'
    case 'resume':
      return target.state === 'paused'
    case 'clock':
      return (fault.jump ?? 0) !== 0 || (fault.rate ?? target.clock.rate) !== target.clock.rate
    case 'stall':
    case 'throttle':
      return node !== undefined && node[fault.do] !== microseconds(fault.by)
    case 'lose-disk':
    case 'swap-disk':
      return node !== undefined
    default:
      return unreachable(fault)
  }
}

/** Whether a fault changes a link. A second cut does, because it may last longer than the first. */
export function changesLink(fault: LinkFault, link: Link): boolean {
  if (fault.do === 'slow') return link.extraDelay !== microseconds(fault.by)
  if (fault.do === 'lose') return link.extraLoss !== fault.share
  if (fault.do === 'hold') return link.held === undefined
  if (fault.do === 'release') return link.held !== undefined
  return fault.do !== 'mend' || link.cuts > 0
}
