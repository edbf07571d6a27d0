import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import type { NodeId } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { liveLimits } from '../../session/live-protocol.ts'

interface Guest {
  readonly id: NodeId
  readonly actions: TokenBucket
}

/** The visitors who have acted in one run. Each is a client of the cluster, whichever of their pages acts. */
export class Guests {
  readonly #byVisitor = new Map<string, Guest>()
  #count = 0

  idOf(visitor: string): NodeId | undefined {
    return this.#byVisitor.get(visitor)?.id
  }

  /** Counts an action of a visitor, and returns their client. Throws a `Refusal` beyond the limits. */
  admit(visitor: string, now: number): NodeId {
    const guest = this.#byVisitor.get(visitor) ?? this.#add(visitor, now)
    if (guest.actions.take(now)) return guest.id
    throw refusal('too-fast', 'A guest may act {n} times a second. Wait a moment.', {
      n: liveLimits.actionsPerSecond,
    })
  }

  /** Forgets all guests, and returns their clients. Their names are not used again. */
  clear(): readonly NodeId[] {
    const ids = [...this.#byVisitor.values()].map(({ id }) => id)
    this.#byVisitor.clear()
    return ids
  }

  #add(visitor: string, now: number): Guest {
    const { guests, actionsAtOnce, actionsPerSecond } = liveLimits
    if (this.#byVisitor.size >= guests) {
      throw refusal(
        'too-many.guests',
        'This link has reached its limit of {n} guests. Ask the host for a new link.',
        { n: guests },
      )
    }
    const actions = new TokenBucket(actionsAtOnce, actionsPerSecond, now)
    const guest = { id: `g${++this.#count}`, actions }
    this.#byVisitor.set(visitor, guest)
    return guest
  }
}

/** A guest's name without the spaces around it. Throws a `Refusal` if it could disturb the text around it. */
export function checkedName(given: string): string {
  const name = given.trim()
  const n = liveLimits.nameLength
  // The zero-width joiner is part of many emoji.
  const hasControls = /[\p{C}\p{Zl}\p{Zp}]|\p{M}{4}/u.test(name.replaceAll('\u200d', ''))
  const isVisible = /[^\s\p{M}\p{Default_Ignorable_Code_Point}]/u.test(name)
  if (isVisible && Array.from(name).length <= n && !hasControls) return name
  throw refusal('bad-name', 'A name has 1 to {n} characters, and no control characters.', { n })
}

/** Throws a `Refusal` if a guest's operation is too long. */
export function checkLine(line: string): void {
  const n = liveLimits.lineLength
  if (line.length > n)
    throw refusal('too-long.line', "A guest's operation has at most {n} characters.", { n })
}
