import { expect, test } from 'vitest'
import { challengeOf, graded } from '../../graded.ts'
import { nearMisses } from '../near-misses.ts'
import { abd, broadcast, counter, ids, paxos, rpc } from '../other-styles.ts'

const seeds = process.env['LOCKSTEP_LONG'] === '1' ? 3_000 : 10

test.for([
  ['abd-register', 'with tags of three parts', abd()],
  ['paxos', 'as its last hint says', paxos()],
  ['paxos', 'with a backoff of up to 150 ms', paxos({}, 'self.random() * 150')],
  ['paxos', 'with a backoff of up to 500 ms', paxos({}, 'self.random() * 500')],
  ['paxos', 'with an exponential backoff', paxos({}, 'self.random() * 50 * 2 ** tries')],
  ['grow-only-counter', 'with volatile counts of the others', counter()],
  // A node keeps its own count, so a merge never lowers the sum, and sums stop growing only once all counts are right.
  [
    'grow-only-counter',
    'if it takes the counts of the others from a sum that is at least its own',
    challengeOf('grow-only-counter').solution.replace(
      /for \(const \[id, count\][^]*?\n {4}\}/,
      `const sumOf = (all) => Object.values(all).reduce((sum, one) => sum + one, 0)
      if (sumOf(theirs) >= sumOf(counts.value))
        counts.set({ ...counts.value, ...theirs, [self.id]: counts.value[self.id] ?? 0 })`,
    ),
  ],
  ['reliable-broadcast', 'by pulling', broadcast()],
  ['at-most-once', 'with all answers kept', rpc()],
  ['unique-ids', 'in blocks', ids()],
] as const)('%s passes %s', async ([id, , code]) => {
  const { result, verdict, note, found } = await graded(id, code, seeds)
  expect({ result, verdict, note, found }).toEqual({ result: 'passed' })
})

test.for([
  ['abd-register', 'tag and value are written apart', abd({ twoValues: true })],
  ['abd-register', 'equal copies that no disk has are not written back', abd({ skipsEqual: true })],
  ['abd-register', 'a tag is used again after a crash', abd({ volatileCount: true })],
  ['abd-register', 'a writer asks nobody for the tag', abd({ localTag: true })],
  ['abd-register', 'a read writes back only to its own node', abd({ writesBackLocally: true })],
  ['abd-register', 'a sleep stands for the sync', abd({ timed: true })],
  ['paxos', 'Accept does not raise the promise', paxos({ keepsPromise: true })],
  ['paxos', 'a ballot is used again after a crash', paxos({ volatileRound: true })],
  ['paxos', 'ballot and value are written apart', paxos({ twoValues: true })],
  ['paxos', 'a promise is not synced', paxos({ unsyncedPromise: true })],
  ['paxos', 'an accepted value is taken for chosen', paxos({ learnsFromOne: true })],
  ['paxos', 'the highest value wins', paxos({ highestValue: true })],
  ['grow-only-counter', 'a merge overwrites', counter({ overwrites: true })],
  ['grow-only-counter', 'a count is told before its sync', counter({ tellsUnsynced: true })],
  ['grow-only-counter', 'two additions read the same count', counter({ lostUpdate: true })],
  [
    'reliable-broadcast',
    'a duplicate does not wait for the sync',
    broadcast({ acksDuplicate: true }),
  ],
  ['reliable-broadcast', 'the pulling ends', broadcast({ givesUp: true })],
  ['at-most-once', 'count and answer are written apart', rpc({ twoValues: true })],
  ['at-most-once', 'clients share their numbers', rpc({ keyedBySeq: true })],
  ['unique-ids', 'only the first id of a block waits for the sync', ids({ onlyFirstWaits: true })],
] as const)('a scenario of %s shows that it is unsafe if %s', async ([id, , code]) => {
  const report = await graded(id, code, 0)
  expect([report.result, report.recording !== undefined]).toEqual(['unsafe', true])
})

test.for(nearMisses)('%s is unsafe under every seed: %s', async ([id, , code]) => {
  expect((await graded(id, code, 0)).result).toBe('unsafe')
})

test('a primary that waits for its replaced backup makes no progress under every seed', async () => {
  const code = challengeOf('primary-backup').solution.replace('self.call(', 'self.ask(')
  expect((await graded('primary-backup', code, 0)).result).toBe('no-progress')
})

test.for([
  ['ignores the epoch of a zxid', /if \(vote.zxid.epoch.*/, ''],
  ['prefers any other epoch', 'return vote.epoch > than.epoch', 'return true'],
  ['prefers a vote to itself', 'vote.server > than.server', 'vote.server >= than.server'],
] as const)('a rule of zab-vote that %s is shown in a run', async ([, from, to]) => {
  const code = challengeOf('zab-vote').solution.replace(from, to)
  const { note, recording } = await graded('zab-vote', code, 0)
  expect(recording?.rows.flatMap(({ step }) => step)).toContain(note?.step)
})

test('a livelock is named, and only its beginning is recorded', async () => {
  const { result, note, recording } = await graded('paxos', paxos({}, '0'))
  expect([result, note?.fact.say]).toEqual(['no-progress', 'livelock'])
  expect(recording?.steps).toBeLessThan(3_000)
})

test.for([
  ['raft-commit', 'copies > leader', 'copies >= leader', /only half/],
  ['raft-commit', '> leader.voters / 2', '>= leader.voters / 2 + 1', /Java.*Math\.floor/],
  ['lock-lease', ' * 0.99', '', /drift/],
  ['lock-fence', '>=', '>', /equal token/],
  ['raft-truncate', 'conflict - 1', 'conflict', /first one that differs/],
  ['raft-up-to-date', /if \(.*\) return (.*)\n *return/, 'return $1 ||', /earlier term/],
] as const)(
  '%s with %s as %s gets its reason and a run that it breaks',
  async ([id, from, to, reason]) => {
    const { why, verdict, note, recording } = await graded(
      id,
      challengeOf(id).solution.replace(from, to),
    )
    expect(why?.en).toMatch(reason)
    expect([verdict?.is, recording !== undefined]).toEqual(['violated', true])
    expect(JSON.stringify([verdict?.text, note])).not.toMatch(/must hold|\d{7}/)
  },
)
