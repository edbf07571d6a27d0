import { expect, test } from 'vitest'
import { MethodReader, methodFrame } from '../../src/proxy/amqp/frames.ts'
import { ByteQueue } from '../../src/proxy/byte-queue.ts'
import { emptyTable, reserved } from '../../src/stores/rabbitmq/client.ts'
import { Routing } from '../../src/stores/rabbitmq/routing.ts'

/** A line is a method and its strings. `_` is an empty string, and a last `passive` sets that bit. */
function methodOf(line) {
  const [name, ...words] = line.replace(' passive', '').split(' ')
  const bits = name === 'queue.unbind' ? [] : [Number(line.endsWith('passive'))]
  const strings = words.map((word) => word.replace('_', ''))
  const bytes = new ByteQueue()
  bytes.push(methodFrame(1, name, reserved, ...strings, ...bits, emptyTable))
  return new MethodReader(bytes).take()
}

const start = ['exchange.declare news direct', 'queue.declare inbox', 'queue.bind inbox news a']

function started(lines = start) {
  const routing = new Routing()
  const follow = (line, replica = 0) => routing.follow(methodOf(line), replica, 'inbox')
  routing.allowChanges(0)
  expect(lines.flatMap((line) => follow(line) ?? [])).toEqual([])
  routing.forbidChanges()
  return { routing, follow }
}

test.each([
  'queue.bind inbox news b',
  'queue.unbind inbox news a',
  'exchange.bind news amq.topic a',
  'queue.declare other',
  'queue.delete inbox',
  'exchange.delete news',
  'queue.purge inbox',
])('after the start, %s is named', (line) => {
  expect(started().follow(line)).toBe(line)
})

test.each([
  ...start,
  'queue.bind _ news a',
  'queue.unbind inbox news b',
  'queue.declare other passive',
  'queue.declare _',
  'exchange.declare amq.topic topic',
  'queue.delete other',
])('after the start, %s changes nothing', (line) => {
  expect(started().follow(line)).toBeUndefined()
})

test('a binding ends with its queue', () => {
  const { follow } = started([...start, 'queue.delete inbox', 'queue.declare inbox'])
  expect(follow('queue.bind inbox news a')).toBeDefined()
})

test('only the replica that restarts may change the routing', () => {
  const { routing, follow } = started()
  routing.allowChanges(1)
  expect(follow('queue.declare own', 1)).toBeUndefined()
  expect(follow('queue.declare other', 0)).toBeDefined()
})
