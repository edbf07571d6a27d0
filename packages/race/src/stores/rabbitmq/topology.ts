/** On a given broker, the search touches only the queues and exchanges that it saw created, and deletes those at its end. */
import type { Cleanup } from '../../processes/cleanup.ts'
import type { QueueDeclaration, UsedName } from '../../proxy/amqp/declarations.ts'
import type { Content } from '../../proxy/amqp/frames.ts'
import { deathsOf } from '../../proxy/amqp/properties.ts'
import { oneLine } from '../../proxy/text.ts'
import { RaceError } from '../../race-error.ts'
import { AmqpClient, brokerAddressOf, emptyTable, reserved } from './client.ts'

const advice =
  'Put an empty virtual host in its URL, or write "rabbitmq": true for a throwaway broker.'
const [passive, exclusive] = [1, 4]

/** The queues and exchanges of the service. */
export class Topology {
  /** Those whose messages the search takes. */
  readonly queues: Map<string, QueueDeclaration> = new Map()
  /** The queues that have dead-lettered a message although they were not declared to. */
  readonly withPolicy: Set<string> = new Set()
  readonly #client: AmqpClient
  readonly #url: string | undefined
  readonly #cleanup: Cleanup
  readonly #onRefusal: (error: RaceError) => void
  readonly #own = new Set<string>()

  /** `url` is that of a given broker. */
  constructor(
    client: AmqpClient,
    url: string | undefined,
    cleanup: Cleanup,
    onRefusal: (error: RaceError) => void,
  ) {
    this.#client = client
    this.#url = url
    this.#cleanup = cleanup
    this.#onRefusal = onRefusal
  }

  /** Whether the broker may hold other people's messages. */
  get isShared(): boolean {
    return this.#url !== undefined
  }

  /** Whether a queue was declared with a dead-letter exchange. */
  deadLetters(queue: string): boolean {
    return this.queues.get(queue)?.argument('x-dead-letter-exchange') !== undefined
  }

  isQuorum(queue: string): boolean {
    return this.queues.get(queue)?.argument('x-queue-type') === 'quorum'
  }

  noteDeaths({ properties }: Content): void {
    for (const { queue = '' } of this.isShared ? deathsOf(properties) : [])
      if (this.queues.has(queue) && !this.deadLetters(queue)) this.withPolicy.add(queue)
  }

  /** An exclusive queue ends with its connection, so this claim cannot go stale. */
  async claim(): Promise<void> {
    const refusal = await this.#client.attempt(
      'queue.declare',
      reserved,
      'lockstep-race',
      exclusive,
      emptyTable,
    )
    if (refusal === undefined) return
    const problem = refusal.startsWith('405')
      ? 'is in use by another search'
      : `refuses a queue: ${refusal}`
    throw new RaceError('no-server', `The broker in "rabbitmq" ${problem}. ${advice}`)
  }

  /** Called before a method reaches the broker. Rejects if it names something that was there before. */
  async check(names: readonly UsedName[]): Promise<void> {
    if (!this.isShared) return
    for (const { kind, name, creates } of names) {
      const isOwn = (): boolean => this.#own.has(`${kind} ${name}`)
      if (name === '' || name.startsWith('amq.rabbitmq.reply-to') || isOwn()) continue
      const type = kind === 'exchange' ? [''] : []
      const refusal = await this.#client.attempt(
        `${kind}.declare`,
        reserved,
        name,
        ...type,
        passive,
        emptyTable,
      )
      if (refusal?.startsWith('404')) {
        if (creates) this.adopt(kind, name)
      } else if (!isOwn()) {
        const error = new RaceError(
          'no-server',
          `The service uses the ${kind} ${oneLine(name)}, which the broker in "rabbitmq" already had. It stays as it is, and the search stops. ${advice}`,
        )
        this.#onRefusal(error)
        throw error
      }
    }
  }

  adopt(kind: UsedName['kind'], name: string): void {
    if (this.#url === undefined || this.#own.has(`${kind} ${name}`)) return
    this.#own.add(`${kind} ${name}`)
    this.#cleanup.add({ type: 'rabbitmq', url: this.#url, kind, name })
  }
}

export async function removeFromBroker(
  url: string,
  names: readonly Omit<UsedName, 'creates'>[],
): Promise<void> {
  const client = await AmqpClient.connect(brokerAddressOf(url))
  try {
    for (const { kind, name } of names) {
      const refusal = await client.attempt(`${kind}.delete`, reserved, name, 0)
      // An exclusive queue is locked, and ends with its connection.
      if (refusal !== undefined && !/^40[45]/.test(refusal)) throw new Error(refusal)
    }
  } finally {
    client.close()
  }
}
