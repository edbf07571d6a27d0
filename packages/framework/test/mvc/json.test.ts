import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseJson } from '../../src/mvc/json.ts'

test('an integer is exact wherever it stands, and all else is as JSON.parse reads it', () => {
  const isExact = fc.property(fc.bigInt(), fc.json(), fc.string(), (id, other, key) => {
    const text = `[{${JSON.stringify(key)}: ${id}}, "\\"${id}", ${id}.5, 0.${id < 0 ? -id : id}, ${other}]`
    const [, ...rest] = JSON.parse(text)
    const exact = Number.isSafeInteger(Number(id)) ? Number(id) : String(id)
    const found = parseJson(text) as unknown[]
    expect(found.slice(0, 4)).toEqual([{ [key]: exact }, ...rest.slice(0, 3)])
    if (!/\d{16}/.test(other)) expect(found[4]).toEqual(rest[3])
  })
  fc.assert(isExact)
})
