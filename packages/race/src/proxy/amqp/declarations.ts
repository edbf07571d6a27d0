/** What a method says about queues and exchanges. */
import { type Field, FieldReader, fieldsIn, textIn } from './fields.ts'
import type { Method } from './frames.ts'
import { copyKeysOf } from './properties.ts'

/** A queue or an exchange that a method uses. */
export interface UsedName {
  readonly kind: 'queue' | 'exchange'
  readonly name: string
  /** Whether the method creates it if it is missing. */
  readonly creates: boolean
}

/** The arguments of `queue.declare`. */
export interface QueueDeclaration {
  readonly name: string
  readonly isPassive: boolean
  /** What it asks for although the search cannot order it. */
  readonly unordered: string | undefined
  readonly isAutoDelete: boolean
  readonly noWait: boolean
  /** One of its optional arguments, such as `x-message-ttl`. */
  readonly argument: (name: string) => string | undefined
}

/** The names with which the arguments of each method begin, after a reserved number. */
const leadingNames: Readonly<Partial<Record<Method['name'], readonly UsedName['kind'][]>>> = {
  'exchange.declare': ['exchange'],
  'exchange.delete': ['exchange'],
  'exchange.bind': ['exchange', 'exchange'],
  'exchange.unbind': ['exchange', 'exchange'],
  'queue.bind': ['queue', 'exchange'],
  'queue.unbind': ['queue', 'exchange'],
  'queue.purge': ['queue'],
  'queue.delete': ['queue'],
  'basic.consume': ['queue'],
  'basic.get': ['queue'],
}

/** A shorter TTL could end before the search has pulled the message. */
export const ttlMsMin = 100

/** The arguments of a queue that the search follows, and those that only say how and where it is stored. */
const knownArguments = new Set([
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
  'x-delivery-limit',
  'x-max-length',
  'x-max-length-bytes',
  'x-max-priority',
  'x-message-ttl',
  'x-overflow',
  'x-queue-type',
  'x-single-active-consumer',
  'x-ha-policy',
  'x-queue-leader-locator',
  'x-queue-master-locator',
  'x-queue-mode',
  'x-queue-version',
  'x-quorum-initial-group-size',
  'x-quorum-target-group-size',
])

export function declarationOf({ args }: Method): QueueDeclaration {
  const reader = new FieldReader(args).skip(2)
  const [name, bits] = [reader.shortString(), reader.number(1)]
  const table = fieldsIn(reader.longString(), 'table')
  const has = (bit: number): boolean => (bits & (1 << bit)) !== 0
  const flags = { isPassive: has(0), isAutoDelete: has(3), noWait: has(4) }
  const unordered = has(2) ? 'exclusive' : name === '' && has(4) ? 'no-wait' : unorderedIn(table)
  return { name, ...flags, unordered, argument: (key) => textIn(table, key) }
}

function unorderedIn(table: readonly Field[]): string | undefined {
  const type = textIn(table, 'x-queue-type') ?? 'classic'
  if (type !== 'classic' && type !== 'quorum') return type
  if (Number(textIn(table, 'x-message-ttl')) < ttlMsMin) return 'x-message-ttl'
  if (textIn(table, 'x-max-length') === '0') return 'x-max-length'
  return table.find(({ name }) => name.startsWith('x-') && !knownArguments.has(name))?.name
}

/** They include those to which it lets messages go on. */
export function namesIn(method: Method): readonly UsedName[] {
  const reader = new FieldReader(method.args.subarray(2))
  if (method.name === 'queue.declare') {
    const { name, isPassive, argument } = declarationOf(method)
    const target = targetOf(
      argument('x-dead-letter-exchange'),
      argument('x-dead-letter-routing-key'),
    )
    return [{ kind: 'queue', name, creates: !isPassive }, ...target]
  }
  const names = (leadingNames[method.name] ?? []).map(
    (kind): UsedName => ({ kind, name: reader.shortString(), creates: false }),
  )
  if (method.name !== 'exchange.declare') return names
  reader.shortString()
  const creates = (reader.number(1) & 1) === 0
  const alternate = textIn(fieldsIn(reader.longString(), 'table'), 'alternate-exchange')
  return [...names.map((one) => ({ ...one, creates })), ...targetOf(alternate, undefined)]
}

/** What tells two bindings between the same ends apart. `method` binds or unbinds. */
export function bindingOf({ name, args }: Method): { key: string; table: readonly string[] } {
  const reader = new FieldReader(args).skip(2)
  const [, , key] = [reader.shortString(), reader.shortString(), reader.shortString()]
  // Only this method has no bit for no-wait.
  const fields = fieldsIn(reader.skip(name === 'queue.unbind' ? 0 : 1).longString(), 'table')
  return { key, table: fields.map((one) => `${one.name}=${one.value.toString('hex')}`).sort() }
}

/** Where a published message may go. A dead letter keeps its routing keys, unless its queue replaces them. */
export function targetsOf(
  { args, content }: Method,
  queues: Iterable<QueueDeclaration>,
): readonly UsedName[] {
  const reader = new FieldReader(args).skip(2)
  const exchange = reader.shortString()
  const keys = [reader.shortString(), ...(content ? copyKeysOf(content.properties) : [])]
  const areKeysKept = [...queues].some(
    ({ argument }) =>
      argument('x-dead-letter-exchange') === '' &&
      argument('x-dead-letter-routing-key') === undefined,
  )
  return keys.flatMap((key) => [
    ...targetOf(exchange, key),
    ...(areKeysKept ? targetOf('', key) : []),
  ])
}

/** The default exchange routes to the queue that the key names. */
function targetOf(exchange: string | undefined, key: string | undefined): readonly UsedName[] {
  if (exchange === undefined) return []
  return [{ kind: exchange ? 'exchange' : 'queue', name: exchange || (key ?? ''), creates: false }]
}
