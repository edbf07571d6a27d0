import { Template } from '@lockstep/patterns/behavioral/interpreter/expression'
import { BeanError } from '../bean-error.ts'

/** Messages by locale and code. The locale `default` is the fallback. */
export type Messages = Readonly<Record<string, Readonly<Record<string, string>>>>

/** A locale often comes from a request, and each of its subtags costs a search. */
const subtagsMax = 16

/** Resolves localized messages. */
export class MessageSource {
  readonly #messages: Messages
  readonly #parent: MessageSource | undefined

  constructor(messages: Messages = {}, parent?: MessageSource) {
    this.#messages = messages
    this.#parent = parent
  }

  /**
   * Returns a message with its values filled in: `#{name}` becomes the value `name`.
   *
   * For `zh-TW` it tries `zh-TW`, `zh` and `default`, and then does the same in the parent.
   *
   * @throws {BeanError} `no-such-message`
   */
  getMessage(code: string, locale: string, values: object = {}): string {
    const text = this.#find(code, locale)
    if (text !== undefined) return new Template(text).render(values)
    throw new BeanError([code], {
      code: 'no-such-message',
      problem: `there is no message for ${locale}`,
      remedy: 'add one to the messages of the language, or to default',
    })
  }

  #find(code: string, locale: string): string | undefined {
    const parts = locale.split('-', subtagsMax)
    const locales = parts.map((_, at) => parts.slice(0, parts.length - at).join('-'))
    for (const one of [...locales, 'default']) {
      const texts = Object.hasOwn(this.#messages, one) ? this.#messages[one] : undefined
      if (texts !== undefined && Object.hasOwn(texts, code)) return texts[code]
    }
    return this.#parent === undefined ? undefined : this.#parent.#find(code, locale)
  }
}
