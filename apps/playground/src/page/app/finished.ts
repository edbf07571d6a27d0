import { type Accessor, createMemo } from 'solid-js'
import { createSetting } from './settings.ts'

/** Ids that survive a reload, in the order in which they were added. */
export interface StoredIds {
  readonly ids: Accessor<ReadonlySet<string>>
  readonly add: (...ids: readonly string[]) => void
  readonly remove: (...ids: readonly string[]) => void
}

/** The lessons that a reader has finished, and the challenges that were passed. */
export type Finished = StoredIds

/** The questions of the review, by whether their last answer was right. */
export interface Answered {
  readonly right: StoredIds
  readonly wrong: StoredIds
}

/** Every release stores one string with spaces under these keys, and keeps the ids that it does not know. */
export function createStoredIds(
  key: 'finished' | 'answered.right' | 'answered.wrong',
  onUnsaved: () => void,
): StoredIds {
  // Two tabs that did not follow each other would overwrite each other's progress.
  const [kept, keep] = createSetting(key, '', { onUnsaved, followsTabs: true })
  const ids = createMemo<ReadonlySet<string>>(() => new Set(kept().split(' ').filter(Boolean)))
  const change = (next: Iterable<string>): void => {
    const text = [...new Set(next)].join(' ')
    if (text !== kept()) keep(text)
  }
  return {
    ids,
    add: (...added) => change([...ids(), ...added]),
    remove: (...removed) => change([...ids()].filter((id) => !removed.includes(id))),
  }
}
