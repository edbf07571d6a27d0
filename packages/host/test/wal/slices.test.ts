import { test as propertyTest } from '@fast-check/vitest'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { plain } from '../../src/codec.ts'
import { encodeInSlices, SliceDecoder } from '../../src/wal/slices.ts'

const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'medium' },
    fc.string(),
    fc.string({ unit: fc.constantFrom('a', 'é', '\0'), minLength: 250, maxLength: 270 }),
    fc.string({ unit: fc.constantFrom('é', '\ufeff'), minLength: 250, maxLength: 270 }),
    fc.double({ noNaN: true }),
    fc.integer(),
    fc.boolean(),
    fc.constant(null),
    fc.uint8Array({ maxLength: 40 }),
    fc.array(tie('value')),
    fc.dictionary(
      fc.string().filter((key) => key !== '__proto__'),
      tie('value'),
      { noNullPrototype: true },
    ),
    fc.record(
      { key: fc.string(), version: fc.nat(), left: tie('value') },
      { noNullPrototype: true },
    ),
  ),
}))

/** Makes a tree like that of the key-value store, with keys and values in its leaves. */
function tree(keys: number, valueBytes: number): unknown {
  const width = 32
  let level: { keys: unknown[]; size: number }[] = []
  for (let from = 0; from < keys; from += width) {
    const names = Array.from({ length: Math.min(width, keys - from) }, (_, i) => `key-${from + i}`)
    const values = names.map((key) => ({ key, value: 'v'.repeat(valueBytes), version: 1 }))
    level.push({ keys: names, values, size: names.length } as (typeof level)[number])
  }
  while (level.length > 1) {
    const above: typeof level = []
    for (let from = 0; from < level.length; from += width) {
      const children = level.slice(from, from + width)
      const size = children.reduce((sum, child) => sum + child.size, 0)
      above.push({ keys: children.map((child) => child.keys[0]), children, size } as never)
    }
    level = above
  }
  return level[0]
}

function decoded(slices: Iterable<Uint8Array>, chunkBytes = 1000): unknown {
  const file = Buffer.concat([...slices])
  const decoder = new SliceDecoder()
  for (let at = 0; at < file.length; at += chunkBytes)
    decoder.push(file.subarray(at, at + chunkBytes))
  return decoder.value
}

describe('a value that is encoded in slices', () => {
  const size = fc.integer({ min: 1, max: 400 })

  propertyTest.prop([value, size, size], { numRuns: 500 })(
    'decodes like one that was encoded at once, from chunks of any size',
    (of, bytesMax, chunkBytes) => {
      expect(decoded(encodeInSlices(of, bytesMax), chunkBytes)).toEqual(
        plain.decode(Buffer.from(plain.encode(of))),
      )
    },
  )

  propertyTest.prop([value, size])('is refused without its last slice', (of, bytesMax) => {
    const slices = [...encodeInSlices(of, bytesMax)]
    expect(() => decoded(slices.slice(0, -1))).toThrow('incomplete')
  })

  propertyTest.prop([value, size, fc.nat()])(
    'is refused with a tail after it, also with a part of a slice',
    (of, bytesMax, cut) => {
      const [, next = Uint8Array.of()] = encodeInSlices([of], bytesMax)
      const tail = next.subarray(0, 1 + (cut % next.length))
      expect(() => decoded([...encodeInSlices(of, bytesMax), tail])).toThrow('incomplete')
    },
  )

  test('has an array for an iterator, whose elements are taken as the slices are', () => {
    let taken = 0
    function* numbers() {
      while (taken < 10_000) yield taken++
    }
    const slices = encodeInSlices({ numbers: numbers() }, 100)
    const first = Array.from({ length: 6 }, () => slices.next().value as Uint8Array)
    expect(taken).toBeLessThan(100)
    expect(decoded([...first, ...slices])).toEqual({ numbers: [...Array(10_000).keys()] })
  })

  test('takes one byte for each character of binary data', () => {
    const file = Buffer.concat([...encodeInSlices([{ value: 'é'.repeat(10_000) }], 1000)])
    expect(file.length).toBeLessThan(10_100)
  })

  test('keeps its slices within the limit for Chinese text too', () => {
    const rows = Array.from({ length: 100 }, () => ({ 名字: '好'.repeat(50) }))
    const slices = [...encodeInSlices(rows, 1000)]
    expect(Math.max(...slices.map(({ length }) => length))).toBeLessThanOrEqual(1000)
  })

  test('a tree of 100,000 keys never needs more work at a time than one slice', () => {
    const bytesMax = 64 * 1024
    const slices = [...encodeInSlices(tree(100_000, 256), bytesMax)]
    const bytes = slices.reduce((sum, slice) => sum + slice.length, 0)
    expect(bytes).toBeGreaterThan(25_000_000)
    expect(Math.max(...slices.map(({ length }) => length))).toBeLessThanOrEqual(bytesMax)
    expect(slices.length).toBeLessThan(20_000)
  })
})
