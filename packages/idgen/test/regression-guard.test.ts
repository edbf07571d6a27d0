import { expect, test } from 'vitest'
import { RegressionGuard, type IdRange } from '../src/regression-guard.ts'

const known: IdRange = { first: 1n, last: 5n }
const behind = { code: 'store-behind' }

/** Two requests that are under way together. They are answered in the given order. */
async function answered(one: IdRange, other: IdRange): Promise<readonly [IdRange, unknown]> {
  const given = new RegressionGuard()
  await given.take('it', async () => known)
  const answers = [Promise.withResolvers<IdRange>(), Promise.withResolvers<IdRange>()] as const
  const [first, second] = answers.map(({ promise }) => given.take('it', () => promise))
  answers[1].resolve(one)
  const early = (await second) as IdRange
  answers[0].resolve(other)
  return [early, await first?.catch((error: unknown) => error)]
}

test('answers may arrive in another order than they were given', async () => {
  const [early, late] = [
    { first: 8n, last: 9n },
    { first: 6n, last: 7n },
  ]
  expect(await answered(early, late)).toEqual([early, late])
})

test.for<readonly [string, IdRange]>([
  ['a range that another request got', { first: 8n, last: 9n }],
  ['a range that ends in it', { first: 7n, last: 8n }],
  ['a range around it', { first: 6n, last: 12n }],
  ['a range that was known before', { first: 5n, last: 5n }],
])('%s is refused', async ([, range]) => {
  const [, late] = await answered({ first: 8n, last: 9n }, range)
  expect(late).toMatchObject(behind)
})

test('what was refused or not answered is not remembered', async () => {
  const given = new RegressionGuard()
  expect(given.last).toBeUndefined()
  expect(await given.take('it', async () => undefined)).toBeUndefined()
  await given.take('it', async () => known)
  await expect(given.take('it', () => Promise.reject(new Error('no way')))).rejects.toThrow(
    'no way',
  )
  await expect(given.take('it', async () => ({ first: 3n, last: 9n }))).rejects.toMatchObject({
    ...behind,
    message: expect.stringContaining('it went back to 2, but this process has ids up to 5'),
  })
  expect(given.last).toBe(5n)
})
