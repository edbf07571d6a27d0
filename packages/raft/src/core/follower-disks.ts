/**
 * The leader's side of the rule for lost disks (`mayTeach` in `rules.ts`). The follower enforces the rule: a
 * blank disk refuses every append until the leader admits it. So the leader replicates to all followers alike.
 *
 * ```
 * leader                                  follower with an empty disk
 * AppendEntries                       ->  refuses, and names its disk
 * appends entry 8, which others commit
 * AppendEntries, until 8, that disk   ->  takes the log, and votes again once it has entry 8
 * ```
 */
import type { NodeId } from '@lockstep/process'
import type { AppendEntries, AppendResult } from './messages.ts'
import { type LogIndex, noIndex } from './term.ts'

/** What a leader heard of a follower that refuses its log. */
export interface Refused {
  /** Whether the follower has a blank disk that this leader has not seen before. */
  readonly isBlank: boolean
  /** Whether this leader added the follower, and has had no answer with entries since. */
  readonly isNew: boolean
  /** For how many heartbeats in a row the follower has refused an entry that it had acknowledged. */
  readonly denials: number
}

/** The fields of a message that admit a blank disk. */
export type DiskAdmission = Pick<AppendEntries, 'until' | 'disk'>

type Failure = AppendResult & { readonly success: false }

/** The last blank disk that a follower reported. */
interface BlankDisk {
  /** `undefined` if the follower runs an older version, which has no disk ids. */
  readonly id: number | undefined
  /** The first entry that the leader appended after it saw this disk. */
  readonly until: LogIndex
  state: 'waiting' | 'admitted' | 'caught up'
}

const noAdmission: DiskAdmission = { until: undefined }

/** The disks of a leader's followers, as far as the leader knows. */
export class FollowerDisks {
  readonly #new = new Set<NodeId>()
  /** The end of the log when each follower was added. No earlier admission names a later entry. */
  readonly #addedAt = new Map<NodeId, LogIndex>()
  readonly #blank = new Map<NodeId, BlankDisk>()
  /** The followers that refuse what they had acknowledged, since how many heartbeats. */
  readonly #denials = new Map<NodeId, number>()
  /** The followers whose refusal was counted since the last heartbeat. */
  readonly #counted = new Set<NodeId>()

  /** This node no longer leads. */
  clear(): void {
    for (const notes of this.#notes) notes.clear()
  }

  /** A node is a follower from now on. `last` ends the leader's log. A newcomer's disk may well be empty. */
  add(follower: NodeId, last: LogIndex, isNew: boolean): void {
    for (const notes of this.#notes) notes.delete(follower)
    this.#addedAt.set(follower, last)
    if (isNew) this.#new.add(follower)
  }

  get #notes(): readonly (Set<NodeId> | Map<NodeId, unknown>)[] {
    return [this.#new, this.#addedAt, this.#blank, this.#denials, this.#counted]
  }

  /** A follower lost entries. If its disk is blank, it waits for `until`, which the leader appends now. */
  lose(follower: NodeId, result: Failure, until: LogIndex): void {
    this.#denials.delete(follower)
    if (result.isBlank !== true) return
    this.#blank.set(follower, { id: diskIn(result), until, state: 'waiting' })
  }

  /** The entry whose commit a follower's blank disk waits for; `undefined` if it does not wait. */
  awaitedBy(follower: NodeId): LogIndex | undefined {
    const disk = this.#blank.get(follower)
    return disk?.state === 'waiting' ? disk.until : undefined
  }

  /** Whether a follower with this match has the entry that its disk was admitted until, by whomever. */
  hasCaughtUp(follower: NodeId, match: LogIndex): boolean {
    const addedAt = this.#addedAt.get(follower) ?? noIndex
    return match > noIndex && match >= addedAt && !this.#isCatchingUp(follower)
  }

  #isCatchingUp(follower: NodeId): boolean {
    return (this.#blank.get(follower)?.state ?? 'caught up') !== 'caught up'
  }

  /** Whether this leader added a follower, which has acknowledged no entry yet. */
  isNew(follower: NodeId): boolean {
    return this.#new.has(follower)
  }

  /** The disk that waits may take the log from now on. */
  admit(follower: NodeId): void {
    const disk = this.#blank.get(follower)
    if (disk !== undefined) disk.state = 'admitted'
  }

  /** What messages to a follower say about its disk. Older versions refuse the field `disk`. */
  admissionOf(follower: NodeId): DiskAdmission {
    const disk = this.#blank.size === 0 ? undefined : this.#blank.get(follower)
    if (disk?.state !== 'admitted') return noAdmission
    return disk.id === undefined ? { until: disk.until } : { until: disk.until, disk: disk.id }
  }

  /** A heartbeat interval went by. */
  beat(): void {
    this.#counted.clear()
  }

  /** A follower has entries on its disk. */
  acknowledged(follower: NodeId, match: LogIndex): void {
    if (this.#denials.size > 0) this.#denials.delete(follower)
    if (this.#new.size > 0 && match > 0) this.#new.delete(follower)
    const disk = this.#blank.size === 0 ? undefined : this.#blank.get(follower)
    if (disk !== undefined && match >= disk.until) disk.state = 'caught up'
  }

  /** A follower refused an append. Copies of one refusal count once. */
  refused(follower: NodeId, match: LogIndex, result: Failure): Refused {
    let denials = this.#denials.get(follower) ?? 0
    if (match > 0 && result.rejected <= match && !this.#counted.has(follower)) {
      this.#counted.add(follower)
      this.#denials.set(follower, ++denials)
    }
    const isBlank = result.isBlank === true && this.#isUnseen(follower, match, result)
    return { isBlank, isNew: this.#new.has(follower), denials }
  }

  /** A refusal can arrive after its disk has caught up. Without an id, only its indexes tell. */
  #isUnseen(follower: NodeId, match: LogIndex, result: Failure): boolean {
    const id = diskIn(result)
    if (id !== undefined) return id !== this.#blank.get(follower)?.id
    if (match === noIndex) return !this.#isCatchingUp(follower)
    return result.hintIndex === noIndex && result.rejected > match
  }
}

/** The id of the blank disk that refuses (see `hintTerm` in `messages.ts`). */
function diskIn({ isBlank, hintIndex, hintTerm }: Failure): number | undefined {
  return isBlank === true && hintIndex === noIndex && hintTerm > 0 ? hintTerm : undefined
}
