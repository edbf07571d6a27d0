import { EventBus, type Unsubscribe } from '@lockstep/patterns/behavioral/observer'
import { type BeanClass, Token } from '../bean-type.ts'

/** Hears the events of one class, and of all classes below it. */
export interface ApplicationListener {
  readonly eventType: BeanClass<object>
  onApplicationEvent(event: object): void | Promise<void>
}

/** By this type a context finds the beans that hear its events. */
export const ApplicationListener: Token<ApplicationListener> = new Token('ApplicationListener')

/** Sends events to everybody who listens to their class. */
export interface ApplicationEventPublisher {
  /** Resolves when all listeners are done. @throws {ListenersFailed} after all have heard the event. */
  publishEvent(event: object): Promise<void>
}

/** By this type a bean gets the publisher of its context. */
export const ApplicationEventPublisher: Token<ApplicationEventPublisher> = new Token(
  'ApplicationEventPublisher',
)

/** Keeps the listeners of a context. Events that come too early wait for the listeners. */
export class EventMulticaster implements ApplicationEventPublisher {
  readonly #bus = new EventBus<{ event: object }>()
  #early: object[] | undefined = []

  /** Adds a listener. Those with a smaller `order` hear first. */
  listen(hear: (event: object) => unknown, order = 0): Unsubscribe {
    return this.#bus.on('event', hear, { priority: -order })
  }

  /** Sends what was published before. From now on, events are sent at once. */
  async open(): Promise<void> {
    const early = this.#early ?? []
    this.#early = undefined
    for (const event of early) await this.publishEvent(event)
  }

  async publishEvent(event: object): Promise<void> {
    if (this.#early === undefined) await this.#bus.emitSerially('event', event)
    else this.#early.push(event)
  }
}
