import type { RecoveredState } from './process.ts'

/** The recovered entries, read piece by piece if the runtime can do that. */
export function entriesOf<Entry>(
  saved: Pick<RecoveredState<Entry, unknown>, 'entries' | 'stream'>,
): Iterable<Entry> {
  return saved.stream?.() ?? saved.entries
}
