import { AsyncSequence } from '@lockstep/patterns/behavioral/async-iterator'
import { Sequence } from '@lockstep/patterns/behavioral/iterator'
import { from as asyncFrom } from 'ix/asynciterable'
import {
  filter as asyncFilter,
  map as asyncMap,
  take as asyncTake,
} from 'ix/asynciterable/operators'
import { from } from 'ix/iterable'
import { filter, map, take } from 'ix/iterable/operators'
import pMap, { pMapIterable } from 'p-map'
import type { Contest } from './contest.ts'
import type { Contender } from '../rounds.ts'

const numbers: readonly number[] = Array.from({ length: 1000 }, (_, at) => at)
const keep = (n: number): boolean => n % 3 === 0
const double = (n: number): number => n * 2

/** Yields the numbers asynchronously. */
async function* source(): AsyncGenerator<number> {
  for (const number of numbers) yield number
}

function syncCase(name: string, drain: () => unknown): Contender {
  return {
    name,
    run: (times) => {
      let all: unknown
      for (let time = 0; time < times; time += 1) all = drain()
      return all
    },
  }
}

function asyncCase(name: string, drain: () => Promise<unknown>): Contender {
  return {
    name,
    run: async (times) => {
      let all: unknown
      for (let time = 0; time < times; time += 1) all = await drain()
      return all
    },
  }
}

async function listOf(elements: AsyncIterable<number>): Promise<number[]> {
  const list: number[] = []
  for await (const element of elements) list.push(element)
  return list
}

const work = async (n: number): Promise<number> => double(n)
const few = numbers.slice(0, 200)

export const iteratingContests: readonly Contest[] = [
  {
    component: 'Sequence',
    work: 'filter, map and take 300 of 1000',
    ours: syncCase('Sequence', () => [
      ...Sequence.from(numbers).filter(keep).map(double).take(300),
    ]),
    peers: [
      syncCase('ix', () => [...from(numbers).pipe(filter(keep), map(double), take(300))]),
      syncCase('Iterator of the language', () =>
        numbers.values().filter(keep).map(double).take(300).toArray(),
      ),
    ],
  },
  {
    component: 'AsyncSequence',
    work: 'filter, map and take 300 of 1000 that arrive',
    ours: asyncCase('AsyncSequence', () =>
      listOf(AsyncSequence.from(source()).filter(keep).map(double).take(300)),
    ),
    peers: [
      asyncCase('ix', () =>
        listOf(asyncFrom(source()).pipe(asyncFilter(keep), asyncMap(double), asyncTake(300))),
      ),
    ],
  },
  {
    component: 'AsyncSequence',
    work: 'do 200 pieces of work, eight at a time',
    ours: asyncCase('mapConcurrent', () =>
      AsyncSequence.from(few).mapConcurrent(work, 8).toArray(),
    ),
    peers: [
      asyncCase('p-map, as an iterator', () => listOf(pMapIterable(few, work, { concurrency: 8 }))),
      asyncCase('p-map, all at the end', () => pMap(few, work, { concurrency: 8 })),
    ],
  },
]
