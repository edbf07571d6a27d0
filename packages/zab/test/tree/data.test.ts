import { expect, test } from 'vitest'
import { isEncoded } from '../../src/tree/data.ts'

test('Base64 has only its digits, and padding at its end', () => {
  const texts = Array.from({ length: 300 }, (_, code) => String.fromCharCode(code)).flatMap((one) =>
    ['', '#', '#AAA', 'AAA#', 'AA#=', 'A#==', 'AA=#'].map((form) => form.replace('#', one)),
  )
  expect(texts.filter((data) => isEncoded({ data, encoding: 'base64' }))).toEqual(
    texts.filter((text) => text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text)),
  )
})
