import { type Accessor, createMemo, onCleanup } from 'solid-js'
import { createSetting, followSetting } from './settings.ts'

/** Ids that survive a reload, in the order in which they were added. */
export interface StoredIds {
  readonly ids: Accessor<ReadonlySet<string>>
  readonly add: (...ids: readonly string[]) => void
  readonly remove: (id: string) => void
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
  const [kept, keep] = createSetting(key, '', onUnsaved)
  const ids = createMemo<ReadonlySet<string>>(() => new Set(kept().split(' ').filter(Boolean)))
  // Otherwise two tabs would overwrite each other's progress.
  onCleanup(followSetting(key, '', keep))
  const change = (next: Iterable<string>): void => {
    const text = [...new Set(next)].join(' ')
    if (text !== kept()) keep(text)
  }
  return {
    ids,
    add: (...added) => change([...ids(), ...added]),
    remove: (id) => change([...ids()].filter((other) => other !== id)),
  }
}
