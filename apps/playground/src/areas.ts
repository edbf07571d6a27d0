import * as framework from '@lockstep/framework/lab'
import { idLab } from '@lockstep/idgen/lab'
import { lockLab } from '@lockstep/lock/lab'
import { lessons as patterns, type TracedExperiment, words } from '@lockstep/patterns/lab'
import { raftLab } from '@lockstep/raft/lab'
import { shopLab } from '@lockstep/shop/lab'
import type { Lab, Words } from '@lockstep/sim'
import { txLab } from '@lockstep/tx/lab'
import { zabLab } from '@lockstep/zab/lab'
import { treeLab } from '@lockstep/zab/tree-lab'
import type { QuickStarts } from './session/protocol.ts'

// After adding a lab, run `npm run areas -w apps/playground`. It regenerates the derived lists, which a test checks,
// and finds the optional parts: `apps/grader/src/areas/NAME/{cards,exams}.ts` and `node/gateways/NAME.ts`.

/** The labs of all simulated areas. Adding a lab here registers its area. */
export const labs: readonly Lab[] = [raftLab, zabLab, treeLab, idLab, lockLab, txLab, shopLab]

/** The home page's quick starts: an experiment to watch, one with a broken rule, a lab to run live, and the shop. */
export const ways: QuickStarts = {
  see: 'raft-election',
  break: 'raft-figure-8',
  live: 'raft',
  shop: 'shop',
}

/** Looks up a lab by name. Throws a `RangeError` that lists the valid names. */
export function labNamed(name: string): Lab {
  const lab = labs.find((one) => one.name === name)
  if (lab !== undefined) return lab
  const names = labs.map((one) => one.name).join(', ')
  throw new RangeError(`There is no lab called '${name}'. Choose one of: ${names}.`)
}

/**
 * An area without a network. Its experiments run at once, and the page draws their traced calls as
 * a sequence diagram. They have no seed, no faults and no flaws.
 */
export interface TracedArea {
  readonly name: string
  readonly title: string
  readonly experiments: readonly TracedExperiment[]
  readonly words: Words
}

export const tracedAreas: readonly TracedArea[] = [
  { name: 'patterns', title: 'Design patterns and principles', experiments: patterns, words },
  {
    name: 'framework',
    title: 'A framework built of the patterns',
    experiments: framework.experiments,
    words: framework.words,
  },
]
