import { countWithin, sizeOf } from '../../core/size.ts'
import type { News } from '../messages.ts'

/** What a client hears over a connection, until it confirms that. */
export class Outbox {
  readonly #news: News[] = []
  /** The number of the first news that is not confirmed. */
  #first = 1
  /** How many of these were sent. */
  #sent = 0

  /** How much the client has not confirmed. */
  get size(): number {
    return this.#news.length
  }

  /** Whether there is something that was not sent yet. */
  get isWaiting(): boolean {
    return this.#sent < this.#news.length
  }

  add(news: News): void {
    this.#news.push(news)
  }

  /** The client has all news up to this number. */
  confirm(heard: number): void {
    const count = Math.min(heard + 1 - this.#first, this.#news.length)
    if (count <= 0) return
    this.#first += count
    this.#sent = Math.max(0, this.#sent - count)
    this.#news.splice(0, count)
  }

  /** What was not sent yet and fits into one reply, and the number of the first one. */
  take(bytesMax: number): { readonly first: number; readonly news: readonly News[] } {
    const first = this.#first + this.#sent
    const unsent = this.#news.slice(this.#sent)
    const news = unsent.slice(0, countWithin(unsent, bytesMax, sizeOfNews))
    this.#sent += news.length
    return { first, news }
  }

  /** Sends everything again that the client has not confirmed, because a reply was lost. */
  rewind(): void {
    this.#sent = 0
  }
}

/** About the size of an event or an answer, without its paths and data. */
const headBytes = 200

function sizeOfNews(news: News): number {
  if (news.type === 'event') return headBytes + sizeOf(news.event.path)
  if (news.result.type !== 'ok') return headBytes
  const { answer } = news.result
  if (answer.type !== 'written')
    return headBytes + sizeOf(answer.type === 'node' ? answer.data : answer)
  return answer.results.reduce((sum, { path }) => sum + headBytes + sizeOf(path), 0)
}
