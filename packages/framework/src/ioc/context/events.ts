import { EventBus, type Unsubscribe } from '@lockstep/patterns/behavioral/observer'
import { type BeanClass, Token } from '../bean-type.ts'

/**
 * Receives the events of one class and its subclasses. A listener bean is created for the first event of any class,
 * because only the bean knows its `eventType`.
 */
export interface ApplicationListener {
  readonly eventType: BeanClass<object>
  onApplicationEvent(event: object): void | Promise<void>
}

/** The token by which a context finds its listeners. */
export const ApplicationListener: Token<ApplicationListener> = new Token('ApplicationListener')

/** Publishes events to the listeners of their class. */
export interface ApplicationEventPublisher {
  /** Resolves when all listeners are done. @throws {ListenersFailed} after all were called. */
  publishEvent(event: object): Promise<void>
}

/** The token for injecting the context's publisher. */
export const ApplicationEventPublisher: Token<ApplicationEventPublisher> = new Token(
  'ApplicationEventPublisher',
)

/** Holds a context's listeners. Early events are buffered until the listeners are registered. */
export class EventMulticaster implements ApplicationEventPublisher {
  readonly #bus = new EventBus<{ event: object }>()
  #early: object[] | undefined = []

  /** Adds a listener. Those with a smaller `order` are called first. */
  listen(listener: (event: object) => unknown, order = 0): Unsubscribe {
    return this.#bus.on('event', listener, { priority: -order })
  }

  /** Flushes the buffered events. Later ones are delivered immediately. */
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
