/** Shrinks a failing run of rounds. Removing a round changes later messages, so the rest is matched by kind. */
import type { Batch } from '../held-messages.ts'
import type { Input } from '../inputs.ts'
import type { Stimulus } from '../node-states.ts'
import type { Deviation, FailingRun, FaultChooser, Round } from '../round.ts'
import { ignoreEndless } from '../endless-round.ts'
import { firstInputOf, type RunState, type RunTree } from './run-tree.ts'

const attemptsMax = 1_500

/** Leaves out rounds and deviations after `root`, for as long as the same invariant is violated. */
export async function shrinkRun(
  tree: RunTree,
  root: RunState,
  failing: FailingRun,
  onWork: () => void,
): Promise<FailingRun> {
  let best = failing
  let candidates = smallerThan(best.path.slice(root.depth + 1))
  for (
    let attempt = 0, at = 0, misses = 0;
    attempt < attemptsMax && misses < candidates.length;
    attempt++
  ) {
    onWork()
    at %= candidates.length
    const found = await replay(tree, root, candidates[at] ?? []).catch(ignoreEndless)
    if (found?.violation.invariant === best.violation.invariant) {
      best = found
      candidates = smallerThan(best.path.slice(root.depth + 1))
      misses = 0
    } else {
      misses++
      at++
    }
  }
  return best
}

function smallerThan(rounds: readonly Round[]): readonly (readonly Round[])[] {
  const shorter = [8, 4, 2, 1].flatMap((count) =>
    rounds.map((_, at) => rounds.toSpliced(at, count)),
  )
  const calmer = rounds.flatMap((round, at) =>
    round.deviations.map((_, index) =>
      rounds.with(at, { ...round, deviations: round.deviations.toSpliced(index, 1) }),
    ),
  )
  return [...shorter, ...calmer]
}

async function replay(
  tree: RunTree,
  root: RunState,
  rounds: readonly Round[],
): Promise<FailingRun | undefined> {
  let state = root
  for (const round of rounds) {
    const first = round.stimulus && closestTo(round.stimulus, tree.choicesAfter(state))
    const next = first && (await tree.play(state, first, () => chooserLike(round)))
    if (next !== undefined && 'violation' in next) return next
    state = next ?? state
  }
  return undefined
}

/** The same input, or else one with its name, or else one of its kind at the same server. */
function closestTo(
  { input, counts }: Stimulus,
  choices: readonly (Stimulus | Batch)[],
): Stimulus | Batch | undefined {
  const alike = choices.filter(
    (one) => isAlike(firstInputOf(one), input) && ('messages' in one || one.counts === counts),
  )
  const event = JSON.stringify(input.event)
  return (
    alike.find((one) => firstInputOf(one) === input) ??
    alike.find((one) => JSON.stringify(firstInputOf(one).event) === event) ??
    alike[0]
  )
}

/** Repeats each deviation at the same occurrence of its kind of input. */
function chooserLike({ moves, deviations }: Round): FaultChooser {
  const left = deviations.map((deviation) => {
    const isOfDisk = deviation.is === 'stalls' || deviation.is === 'partialWrites'
    const before = moves
      .slice(0, deviation.at)
      .filter(({ input, to }) => isAlike(input, deviation.input) && (!isOfDisk || to.syncs > 0))
    return { deviation, isOfDisk, skips: before.length }
  })
  const take = (input: Input, isOfDisk: boolean): Deviation | undefined => {
    const alike = left.filter(
      (one) => one.isOfDisk === isOfDisk && isAlike(one.deviation.input, input),
    )
    const due = alike.find(({ skips }) => skips === 0)
    if (due !== undefined) due.skips--
    // A held message is no move, so the others have not counted it.
    if (due?.deviation.is !== 'delays') for (const one of alike) one.skips--
    return due?.deviation
  }
  return {
    ofMessage: (input) => {
      const { is } = take(input, false) ?? {}
      return is === 'stalls' || is === 'partialWrites' ? undefined : is
    },
    ofDisk: (input) => {
      const { is, at = 0 } = take(input, true) ?? {}
      if (is !== 'stalls' && is !== 'partialWrites') return undefined
      const crash = moves[at + 1]?.input.event
      return {
        is,
        syncs: moves[at]?.to.syncs ?? 0,
        kept: crash?.do === 'restart' ? (crash.kept ?? 0) : 0,
      }
    },
  }
}

function isAlike({ event: a, message }: Input, { event: b, message: other }: Input): boolean {
  const isSameSender = !('from' in a && 'from' in b) || a.from === b.from
  return a.do === b.do && a.node === b.node && isSameSender && message?.type === other?.type
}
