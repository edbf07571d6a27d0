import { fc, test } from '@fast-check/vitest'
import { expect } from 'vitest'
import { isWellFormed } from '../../src/server/well-formed.ts'
import { encodeFrame } from '../../src/session/frame.ts'

const data = fc.anything({ withBigInt: false, withTypedArray: false, stringUnit: 'grapheme' })
const long = fc.oneof(
  fc.nat(70_000).map((length) => 'x'.repeat(length)),
  fc.nat(70_000).map((length) => Array.from({ length }, () => 0)),
  fc.nat(300).map((length) => new Uint8Array(length)),
  fc.maxSafeInteger(),
)
const frames = fc
  .oneof({ arbitrary: data, weight: 9 }, long)
  .map((value) => Buffer.from(encodeFrame({ value })))

test.prop([frames])('every frame of plain data is well formed', (frame) => {
  expect(isWellFormed(frame)).toBe(true)
})

test.prop([frames, fc.nat()])('no part of a frame is, and no frame with more', (frame, cut) => {
  expect(isWellFormed(frame.subarray(0, cut % frame.length))).toBe(false)
  expect(isWellFormed(Buffer.concat([frame, Buffer.of(0)]))).toBe(false)
})

test('arrays that announce more than the frame holds are not', () => {
  const announcement = Buffer.of(0xdc, 0xff, 0xff)
  expect(isWellFormed(Buffer.alloc(256 * 1024 - 1, announcement))).toBe(false)
})

test('an extension, from which the decoder would build an object, is not', () => {
  expect(isWellFormed(Buffer.from(encodeFrame({ value: new Date(0) })))).toBe(false)
})
