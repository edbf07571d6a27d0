import { negotiate } from '@lockstep/patterns/behavioral/content-negotiation'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type HttpMessageConverter, written } from '../../src/mvc/http-message-converter.ts'

const types = ['text/plain', 'text/csv', 'application/json']
const ranges = [...types, '*/*', 'text/*', 'text/*;q=0.5', 'text/csv;q=0', 'image/png']

const converterOf = (mediaType: string): HttpMessageConverter => ({
  mediaType,
  canWrite: () => true,
  write: () => mediaType,
})

test('a remembered choice is the one that a new negotiation makes', () => {
  const accepts = fc.option(
    fc.shuffledSubarray(ranges, { maxLength: 2 }).map((some) => some.join()),
    { nil: undefined },
  )
  const isSame = fc.property(accepts, fc.shuffledSubarray(types), (accept, offers) => {
    const write = () => written(7, accept, offers.map(converterOf)).body
    const best = negotiate(accept, offers)
    if (best === undefined) expect(write).toThrow(expect.objectContaining({ status: 406 }))
    else expect(write()).toBe(best)
  })
  fc.assert(isSame, { numRuns: 500 })
})
