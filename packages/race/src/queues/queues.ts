import type { InterruptibleClock } from '@lockstep/process'
import type { Settings } from '../file/settings.ts'
import type { Broker } from '../stores/rabbitmq/broker.ts'
import type { Consumer, Delivery, Offer } from '../offer.ts'
import type { RedisConsumers } from './redis-consumers.ts'

/** The time between two looks at the queues, while no run orders them. */
const intervalMs = 10

/** Whether the replica with this index may get messages. */
export type Eligibility = (replica: number) => boolean

/** All queues of a deployment. Outside of a run, as during the start, `setup` and `after`, it delivers in no fixed order. */
export class Queues {
  readonly redis: RedisConsumers | undefined
  readonly broker: Broker | undefined
  /** The replica and the shape of each delivery that its consumer has yet to settle. */
  readonly unsettled: Set<{ readonly replica: number; readonly shape: string }> = new Set()
  readonly #clock: InterruptibleClock
  readonly #failure: AbortController
  #wakeup = new AbortController()
  #isEligible: Eligibility | undefined
  #delivering: Promise<void> | undefined

  /** `failure` gets the error if a server fails while no run waits for it. */
  constructor(
    redis: RedisConsumers | undefined,
    broker: Broker | undefined,
    clock: InterruptibleClock,
    failure: AbortController,
  ) {
    this.redis = redis
    this.broker = broker
    this.#clock = clock
    this.#failure = failure
  }

  get isUsed(): boolean {
    return this.broker !== undefined || (this.redis?.size ?? 0) > 0
  }

  /** In the same order in every run. */
  async offers(): Promise<readonly Offer[]> {
    const parts = await Promise.all([this.redis?.offers(), this.broker?.offers()])
    const rankOf = ({ shape, id }: Offer): string => `${shape}\n${id}`
    return parts.flatMap((offers) => offers ?? []).sort((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))
  }

  async deliver(consumer: Consumer, keepsCopy: boolean): Promise<Delivery | undefined> {
    const delivery = await consumer.deliver(keepsCopy)
    if (delivery?.settled === undefined) return delivery
    const entry = { replica: consumer.replica, shape: delivery.statement.shape }
    this.unsettled.add(entry)
    void delivery.settled.then(() => this.unsettled.delete(entry))
    return delivery
  }

  /** Delivers each message as it comes, until `hold`. */
  deliverFreely(isEligible: Eligibility): void {
    this.#isEligible = isEligible
    this.#delivering ??= this.#keepDelivering().catch((error: unknown) =>
      this.#failure.abort(error),
    )
  }

  async hold(): Promise<void> {
    this.#isEligible = undefined
    this.#wakeup.abort()
    await this.#delivering
    this.#delivering = undefined
    this.#wakeup = new AbortController()
  }

  /**
   * Delivers until the consumers have nothing left to do, and then holds. Resolves with the shape of a delivery if that
   * takes too long. A replica that `isBusy` may be about to send a message.
   */
  async drain(
    isEligible: Eligibility,
    isBusy: () => boolean,
    { settleMs, requestTimeoutMs }: Settings,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    await this.hold()
    const began = this.#clock.elapsed()
    while (this.isUsed) {
      await this.#clock.sleep(intervalMs)
      signal.throwIfAborted()
      const elapsedMs = this.#clock.elapsed() - began
      const maySend = elapsedMs < settleMs && isBusy()
      const working = [...this.unsettled].find(({ replica }) => isEligible(replica))
      const left = (await this.#deliverWaiting(isEligible)) ?? working
      if (left === undefined ? !maySend : elapsedMs > requestTimeoutMs) return left?.shape
    }
    return undefined
  }

  async #keepDelivering(): Promise<void> {
    while (this.#isEligible !== undefined) {
      await this.#deliverWaiting(this.#isEligible)
      const { signal } = this.#wakeup
      await this.#clock.sleep(intervalMs, { signal }).catch(() => undefined)
    }
  }

  /** Returns an offer that had a consumer. A poller gets its message from the server. */
  async #deliverWaiting(isEligible: Eligibility): Promise<Offer | undefined> {
    const offers = (await this.offers()).filter(({ consumers }) =>
      consumers.some(({ replica }) => isEligible(replica)),
    )
    for (const { consumers } of offers) {
      const free = consumers.find(
        ({ replica, state }) => state === 'waiting' && isEligible(replica),
      )
      if (free !== undefined) await this.deliver(free, false)
    }
    return offers[0]
  }
}
