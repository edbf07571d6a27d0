import { test as property } from '@fast-check/vitest'
import { warnings } from '@lockstep/testing/warnings'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { TccParticipant } from '../../src/tcc/participant.ts'
import { MemoryFences, stockActions } from './memory-fences.ts'

const sell = (number: number, count = 1) => ({ number, action: 'sell', input: { count } })

function opened(): { fences: MemoryFences; participant: TccParticipant<MemoryFences['stock']> } {
  const fences = new MemoryFences()
  return { fences, participant: new TccParticipant(fences, stockActions) }
}

test('scenario 22: a cancel without a try succeeds, and changes no business data', async () => {
  const { fences, participant } = opened()
  expect(await participant.cancel('t')).toBe('cancelled')
  expect(fences.stock).toEqual({ free: 100, reserved: 0, sold: 0 })
})

test('scenario 23: a try after its cancel is refused, and reserves nothing', async () => {
  const { fences, participant } = opened()
  await participant.cancel('t')
  await expect(participant.try('t', sell(1), 100)).rejects.toMatchObject({ code: 'suspended' })
  expect(fences.stock.reserved).toBe(0)
})

test('a confirm never follows a cancel, a cancel never a confirm, and each says how the part ended', async () => {
  const { participant } = opened()
  await participant.try('left', sell(1), 100)
  await participant.cancel('left')
  expect(await participant.confirm('left')).toBe('cancelled')
  await participant.try('sold', sell(1), 100)
  await participant.confirm('sold')
  expect(await participant.cancel('sold')).toBe('confirmed')
})

test('a repeated try gets the first answer', async () => {
  const { fences, participant } = opened()
  const first = await participant.try('t', sell(1, 3), 100)
  expect(await participant.try('t', sell(1, 3), 100)).toEqual(first)
  expect(fences.stock).toEqual({ free: 97, reserved: 3, sold: 0 })
})

test('an action that fails leaves no fence, so its cancel has nothing to give back', async () => {
  const { fences, participant } = opened()
  await expect(participant.try('t', sell(1, 101), 100)).rejects.toThrow('only 100 are left')
  expect(await participant.cancel('t')).toBe('cancelled')
  expect(fences.stock.free).toBe(100)
})

test('what one part may store has a limit', async () => {
  const { participant } = opened()
  const huge = { ...sell(1), input: { count: 1, note: 'x'.repeat(2 ** 20) } }
  await expect(participant.try('t', huge, 100)).rejects.toMatchObject({ code: 'invalid-option' })
})

test('a cancel gets what its try has consumed, and what it has filled in', async () => {
  const warned = warnings()
  const cancelled: unknown[] = []
  const note = async (_: unknown, input: unknown) => cancelled.push(input)
  const pay = async (_: unknown, input: { amounts: number[] }) =>
    void Object.assign(input, { id: input.amounts.pop() })
  const participant = new TccParticipant(new MemoryFences(), {
    pay: { try: pay, confirm: note, cancel: note },
  })
  await participant.try('t', { number: 1, action: 'pay', input: { amounts: [1, 2] } }, 100)
  await participant.cancel('t')
  expect(cancelled).toEqual([{ amounts: [1, 2], id: 2 }])
  expect(warned).toHaveLength(1)
})

const request = fc.constantFrom('try 1', 'try 2', 'confirm', 'cancel')

property.prop([fc.array(request, { maxLength: 12 })])(
  'scenario 21: requests that come any number of times and in any order end the part once',
  async (requests) => {
    const { fences, participant } = opened()
    const answers: unknown[] = []
    for (const one of requests) {
      if (one === 'confirm') answers.push(await participant.confirm('t'))
      else if (one === 'cancel') answers.push(await participant.cancel('t'))
      else await participant.try('t', sell(Number(one.at(-1)), 2), 100).catch(() => undefined)
    }
    const { stock } = fences
    const { state, calls } = fences.fences.get('t') ?? { state: 'trying', calls: [] }
    const count = 2 * calls.length
    expect(stock).toEqual({
      free: state === 'cancelled' ? 100 : 100 - count,
      reserved: state === 'trying' ? count : 0,
      sold: state === 'confirmed' ? count : 0,
    })
    // Nobody hears of both ends.
    expect(answers.includes('confirmed') && answers.includes('cancelled')).toBe(false)
  },
)

test.each([
  ['confirm', [1, 2, 3]],
  ['cancel', [3, 2, 1]],
] as const)('%s takes three tries in the order %j', async (end, order) => {
  const ended: number[] = []
  const note = async (_, input) => ended.push(input)
  const actions = { sell: { try: async () => {}, confirm: note, cancel: note } }
  const participant = new TccParticipant(new MemoryFences(), actions)
  for (const number of [1, 2, 3])
    await participant.try('t', { number, action: 'sell', input: number }, 100)
  await participant[end]('t')
  expect(ended).toEqual(order)
})
