/** What `recover` and `snapshot restore` say and ask about the epoch of a new ensemble. */
import { Option } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'

/** A server with an empty disk accepts no higher epoch. */
const epochMax = 2 ** 20

/** A zxid has too few epochs to take them from the clock, so only the operator knows of an earlier leap. */
export function afterEpochOption(): Option {
  return new Option(
    '--after <epoch>',
    'the highest epoch that clients have seen, if the ensemble was restored or recovered since this state',
  ).argParser(integerBetween(1, epochMax))
}

export function leapNotices(epoch: number): readonly string[] {
  const leapt = `Epochs continue from ${epoch}. If an earlier restore or recovery got that far, do this again with --after and its last epoch.`
  const exhausted = `Beyond epoch ${epochMax}, a server with an empty disk cannot join: give it a copy of this disk.`
  return epoch > epochMax ? [leapt, exhausted] : [leapt]
}
