import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { headerListOf } from '../../src/node/http2/field.ts'
import { ConnectionError } from '../../src/node/http2/frames.ts'
import { HpackDecoder } from '../../src/node/http2/hpack/decoder.ts'
import { HpackEncoder } from '../../src/node/http2/hpack/encoder.ts'
import { anyHeaders } from './traffic.ts'
import { block } from './wire.ts'

function decode(decoder: HpackDecoder, given: Uint8Array | string): string[] {
  const bytes = typeof given === 'string' ? Buffer.from(given, 'hex') : Buffer.from(given)
  return decoder.decode(bytes, 0, bytes.length).map(({ name, value }) => `${name} ${value}`)
}

test.for([
  [
    'C.3',
    '828684410f7777772e6578616d706c652e636f6d',
    '828684be58086e6f2d6361636865',
    '828785bf400a637573746f6d2d6b65790c637573746f6d2d76616c7565',
  ],
  [
    'C.4',
    '828684418cf1e3c2e5f23a6ba0ab90f4ff',
    '828684be5886a8eb10649cbf',
    '828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf',
  ],
])('the requests of RFC 7541, %s decode as it says', ([, ...blocks]) => {
  const decoder = new HpackDecoder()
  const first = [':method GET', ':scheme http', ':path /', ':authority www.example.com']
  expect(blocks.map((one) => decode(decoder, one))).toEqual([
    first,
    [...first, 'cache-control no-cache'],
    [
      ':method GET',
      ':scheme https',
      ':path /index.html',
      ':authority www.example.com',
      'custom-key custom-value',
    ],
  ])
})

test('a full table evicts its oldest entry, and a smaller one more', () => {
  const decoder = new HpackDecoder()
  // Each entry has a quarter of the table's size.
  decode(
    decoder,
    block(
      ['a', 'b', 'c', 'd', 'e'].map((name) => [name, 'x'.repeat(991)]),
      0x40,
    ),
  )
  expect(decode(decoder, 'bebfc0c1').map((one) => one[0])).toEqual(['e', 'd', 'c', 'b'])
  expect(() => decode(decoder, 'c2')).toThrow(ConnectionError)
  expect(decode(decoder, '3fe107be')).toHaveLength(1)
  expect(() => decode(decoder, 'bf')).toThrow(ConnectionError)
})

test.for([
  ['index 0', '80'],
  ['a table beyond 4,096 bytes', '3fe21f'],
  ['a size update after a field', '8220'],
  ['an endless integer', 'ff8080808080808000'],
  ['a string beyond its block', '000561'],
  ['EOS', '0184ffffffff'],
  ['padding with a zero', '018118'],
  ['a whole byte of padding', '01821fff'],
])('a block with %s is refused', ([, hex]) => {
  expect(() => decode(new HpackDecoder(), hex as string)).toThrow(
    expect.objectContaining({ code: 'compression' }),
  )
})

test('what is encoded decodes to the same, however lists repeat and whenever the table is limited', async () => {
  const anyList = fc
    .tuple(anyHeaders, fc.boolean())
    .map(([pairs, isFrequent]) => headerListOf(Object.fromEntries(pairs), { isFrequent }))
  await fc.assert(
    fc.property(
      fc.array(anyList, { minLength: 1, maxLength: 20, size: 'max' }),
      fc.array(fc.nat(), { maxLength: 60, size: 'max' }),
      fc.nat(100),
      (lists, turns, limitedAt) => {
        const [encoder, decoder] = [new HpackEncoder(), new HpackDecoder()]
        for (const [at, turn] of turns.entries()) {
          if (at === limitedAt) encoder.limitTable(100)
          const list = lists[turn % lists.length]!
          expect(decode(decoder, encoder.encode(list))).toEqual(
            list.fields.map(({ name, value }) => `${name} ${value}`),
          )
        }
      },
    ),
    { numRuns: 40 },
  )
})

test('a frequent field takes one byte from its second time on', () => {
  const [encoder, list] = [
    new HpackEncoder(),
    headerListOf({ a: 'b', c: 'd' }, { isFrequent: true }),
  ]
  expect([1, 2, 3].map(() => encoder.encode(list).length)).toEqual([10, 2, 2])
})
