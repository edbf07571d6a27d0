import type { TraceEvent } from '@lockstep/process'
import { labs, tracedAreas, ways } from '../../src/areas.ts'
import { type Library, libraryOf } from '../../src/session/library.ts'
import type { FromSession, ToSession } from '../../src/session/protocol.ts'
import type { Send } from '../../src/session/run.ts'
import { Session } from '../../src/session/session.ts'

export type SessionMessage<Type extends FromSession['type']> = Extract<FromSession, { type: Type }>

/** A row as the page holds it. */
export type HeldRow = Omit<TraceEvent, 'data' | 'row'>

type Without<T> = T extends unknown ? Omit<T, 'request'> : never

/** What a page talks to. */
export interface Backend {
  receive(request: ToSession): void
  end(): Promise<void>
}

/** A headless page, which sends requests and stores the session's rows. */
export class Page {
  readonly rows: HeldRow[] = []
  readonly messages: FromSession[] = []
  opened: SessionMessage<'opened'> | undefined
  judged: SessionMessage<'judged'> | undefined
  /** Rows that arrived out of order. */
  misplaced = 0
  readonly #session: Backend
  readonly #waiting = new Set<() => void>()
  #requests = 0

  /** `lens` may change a message of the session before it arrives. */
  constructor(
    options: {
      /** By default the page has a session of its own. */
      readonly connect?: (send: Send) => Backend
      readonly library?: Library
      readonly lens?: (m: FromSession) => FromSession
    } = {},
  ) {
    const { lens = (message) => message, library = libraryOf({ labs, tracedAreas }, ways) } =
      options
    const send: Send = (message) => this.#take(lens(structuredClone(message)))
    this.#session = options.connect?.(send) ?? new Session({ library, send })
  }

  /** Sends a request and returns its number. */
  ask(request: Without<ToSession>): number {
    const number = ++this.#requests
    this.#session.receive({ ...request, request: number })
    return number
  }

  /** The next message that a test waits for. */
  async next<Type extends FromSession['type']>(
    type: Type,
    isWanted: (message: SessionMessage<Type>) => boolean = () => true,
  ): Promise<SessionMessage<Type>> {
    let seen = this.messages.length
    for (;;) {
      for (; seen < this.messages.length; seen++) {
        const message = this.messages[seen]
        if (isOf(message, type) && isWanted(message)) return message
      }
      await new Promise<void>((resolve) => this.#waiting.add(resolve))
    }
  }

  /** The first response to a request, by its number. */
  async answer(request: number): Promise<FromSession> {
    const isAnswer = (m: FromSession): boolean => 'request' in m && m.request === request
    for (;;) {
      const answer = this.messages.find(isAnswer)
      if (answer !== undefined) return answer
      await new Promise<void>((resolve) => this.#waiting.add(resolve))
    }
  }

  /** Sends a request, and waits until the run is complete again or the request is refused. */
  async run(
    request: Without<ToSession>,
  ): Promise<SessionMessage<'judged'> | SessionMessage<'refused'>> {
    const judged = this.next('judged')
    const refused = this.next('refused')
    this.ask(request)
    return Promise.race([judged, refused])
  }

  end(): Promise<void> {
    return this.#session.end()
  }

  #take(message: FromSession): void {
    this.messages.push(message)
    if (message.type === 'opened') {
      this.opened = message
      this.rows.length = Math.min(this.rows.length, message.fromRow)
    } else if (message.type === 'rows') {
      const { from, at, step, kind, node, peer, cause, name, value, ids, names } = message.rows
      if (from !== this.rows.length) this.misplaced++
      for (let i = 0; i < at.length; i++) {
        this.rows[from + i] = {
          at: at[i] ?? 0,
          step: step[i] ?? 0,
          kind: kind[i] ?? 'phase',
          node: ids[node[i] ?? -1],
          peer: ids[peer[i] ?? -1],
          cause: cause[i] ?? -1,
          name: names[name[i] ?? -1] ?? '',
          value: value[i] ?? 0,
        }
      }
    } else if (message.type === 'judged') {
      this.judged = message
    }
    const waiting = [...this.#waiting]
    this.#waiting.clear()
    for (const resolve of waiting) resolve()
  }
}

function isOf<Type extends FromSession['type']>(
  message: FromSession | undefined,
  type: Type,
): message is SessionMessage<Type> {
  return message?.type === type
}
