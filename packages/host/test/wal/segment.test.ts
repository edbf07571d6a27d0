import { expect, test } from 'vitest'
import { checksum } from '../../src/wal/checksum.ts'
import { decodeSegmentHeader, encodeSegmentHeader } from '../../src/wal/segment.ts'

const header = {
  number: 2,
  mark: 7,
  incarnation: 1,
  first: 5,
  previousBytes: 99,
  isReused: true,
  fileBytesMin: 4096,
}

test('a header is read as it was written', () => {
  const bytes = encodeSegmentHeader(header)
  expect(decodeSegmentHeader('a.log', bytes)).toEqual({ header, framesFrom: bytes.length })
})

test.each([
  [2, 32],
  [8, 52],
])('a segment of format %i is refused by its version', (version, covered) => {
  const bytes = Buffer.from(encodeSegmentHeader(header))
  bytes.writeUInt32LE(version, 8)
  expect(decodeSegmentHeader('a.log', bytes)).toBe(`a header of unknown version ${version}`)
  bytes.writeUInt32LE(checksum(bytes.subarray(0, covered)), covered)
  expect(() => decodeSegmentHeader('a.log', bytes)).toThrow(
    `a.log has format ${version}, and this version of Lockstep reads the formats 4 to 7. Start the node with the version that wrote the file.`,
  )
})
