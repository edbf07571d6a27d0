import { describe, expect, onTestFinished, test } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { locateSteps } from '../../../src/page/guide/positions.ts'
import { drawLanes } from '../../../src/page/pictures/lanes/drawing.ts'
import { messagesOf, ownPlaces } from '../../../src/page/pictures/lesson/messages.ts'
import { replicaRowsOf } from '../../../src/page/pictures/lesson/replicas/rows.ts'
import { contentsOf } from '../../../src/page/pictures/lesson/tiers/contents.ts'
import { tiersOf } from '../../../src/page/pictures/lesson/tiers/parties.ts'
import { setupOf } from '../../../src/page/pictures/picture-input.ts'
import { focusedOn, undrawnClients } from '../../../src/page/pictures/step-focus.ts'
import { played } from '../played.ts'

/** The pictures' input at a step of a lesson. `change` replaces fields of the step, and `row` the moment. */
async function lessonOf(id) {
  const lesson = labs.flatMap((lab) => lab.experiments).find((one) => one.id === id)
  const { run, verdicts, page } = await played(lesson.scenario)
  onTestFinished(() => page.end())
  const places = locateSteps(run, lesson.steps)
  const at = (index, change = {}, row = run.eventEnd(places.at(index).row)) => {
    const step = { ...lesson.steps.at(index), ...change }
    const setup = setupOf(run, { ...lesson, ...step }, run.timeOf(places.at(-1).row), verdicts)
    const before = lesson.steps.slice(0, index).map((one) => ({ step: one, text: '' }))
    const positions = places.slice(0, before.length + 1)
    const focused = focusedOn(setup, { step, text: '', before, positions, isLast: false })
    return { ...focused, moment: { row, at: run.timeOf(row) } }
  }
  return { run, at, indexOf: (step) => lesson.steps.findIndex((one) => one.id === step) }
}

const messagesIn = (input) =>
  messagesOf(input, ownPlaces([...input.run.header.clients, ...input.run.everyNode])).map(
    ({ number = '-', arrows, text, answer }) =>
      `${number} ${arrows.map(({ from, to, state }) => `${from}>${to} ${state}`).join()}: ${text}|${answer}`,
  )
const cardOf = (input, id) =>
  contentsOf(
    input,
    tiersOf(input)
      .flat()
      .find(({ name }) => name === id),
  )
const rowsOf = (input, id) =>
  cardOf(input, id).boxes.flatMap(({ rows }) =>
    rows.map(({ name, was, value, change = '' }) => `${name}|${was}|${value}|${change}`),
  )

describe("a step's messages", () => {
  test('show a response only once it has arrived', async () => {
    const { run, at } = await lessonOf('tx-why')
    const request = run.flights.all.find(({ to }) => to === 'east')
    const response = run.flights.all.find(({ from }) => from === 'east')
    const rows = [request.row - 1, request.row, response.row, response.endRow]
    expect(rows.map((row) => messagesIn(at(1, { messages: ['n1<>east'] }, row)))).toEqual([
      [],
      ['- n1>east flying: UPDATE −10; COMMIT|'],
      ['- n1>east delivered: UPDATE −10; COMMIT|'],
      ['- n1>east delivered: UPDATE −10; COMMIT|OK'],
    ])
  })

  test('are numbered in the order of their sending, and a broadcast has one number', async () => {
    const { at } = await lessonOf('raft-log-replication')
    expect(messagesIn(at(0, { messages: ['n2>n1', 'n1>n2,n3 RequestVote'] }))).toEqual([
      '1 n1>n2 delivered,n1>n3 delivered: RequestVote|',
      '2 n2>n1 delivered: vote|',
    ])
  })

  test('take an earlier message for each further entry, and say which is lost', async () => {
    const { at, indexOf } = await lessonOf('raft-log-replication')
    expect(messagesIn(at(indexOf('retry'), { messages: ['n1>n3', 'n1>n3'] }))).toEqual([
      '1 n1>n3 lost: AppendEntries x=2 (lost)|',
      '2 n1>n3 delivered: AppendEntries x=2|',
    ])
  })

  test('are by default the newest four since the step before', async () => {
    const { at } = await lessonOf('tx-two-phase-commit')
    const first = at(-1, { messages: undefined, look: [] })
    expect(messagesIn({ ...first, step: { ...first.step, rowBefore: -1 } })).toHaveLength(4)
    expect(messagesIn({ ...first, step: { ...first.step, rowBefore: first.moment.row } })).toEqual(
      [],
    )
  })

  test('are the only ones on a timeline', async () => {
    const { at } = await lessonOf('tx-why')
    const receivers = (messages) =>
      drawLanes(at(1, { messages }), 900, 500).arrows.map(({ receiver }) => receiver)
    expect([receivers([]), receivers(['n1>east'])]).toEqual([[], ['east']])
  })
})

describe('a card', () => {
  test('appears in its tier when the lesson names it', async () => {
    const { at } = await lessonOf('ids-why')
    const names = (step) => tiersOf(at(step)).map((tier) => tier.map(({ name }) => name).join())
    expect([0, 1, 2].map(names)).toEqual([
      ['c1', 'n1'],
      ['c1', 'n1,n2'],
      ['c1,c2', 'n1,n2'],
    ])
  })

  test('has the old value of a changed row for one step', async () => {
    const { at } = await lessonOf('tx-why')
    expect([0, 1, 2].flatMap((step) => rowsOf(at(step), 'east'))).toEqual([
      'balance||100|',
      'balance|100|90|changed',
      'balance||90|',
    ])
  })

  test('says that its server is down, and then once that it has restarted', async () => {
    const { at } = await lessonOf('ids-redis-loses-increments')
    const notes = [2, 3, 4].map((step) => cardOf(at(step), 'redis'))
    expect(notes.map((card) => (card.hasFault ? card.notes.join() : ''))).toEqual([
      'down',
      'restarted',
      '',
    ])
  })

  test('of a server that is down has only what is on its disk', async () => {
    const { at } = await lessonOf('ids-redis-loses-increments')
    expect(rowsOf(at(2), 'redis')).toEqual(['order:id||4|', 'order:id||5|removed'])
  })

  test('is red where two rows contradict each other', async () => {
    const { at } = await lessonOf('ids-redis-loses-increments')
    const isRed = (step) =>
      ['n1', 'n2'].map((id) => cardOf(at(step), id).boxes[0].rows.some(({ isWrong }) => isWrong))
    expect([isRed(3), isRed(4)]).toEqual([
      [false, false],
      [true, true],
    ])
  })

  test('of a store keeps a deleted row in view', async () => {
    const { at, indexOf } = await lessonOf('zk-znodes')
    const removed = (step) => rowsOf(at(step), 'n1').filter((row) => row.endsWith('removed'))
    expect([indexOf('closed'), indexOf('closed') + 1].map(removed)).toEqual([
      ['worker||up|removed'],
      [],
    ])
  })
})

describe('the rows of replicas', () => {
  test('hide the terms until a step reveals them', async () => {
    const { at, indexOf } = await lessonOf('raft-log-replication')
    const notesAt = (step) => replicaRowsOf(at(step), 950).lines[0].notes
    expect([0, indexOf('entry'), -1].map(notesAt)).toEqual([
      ['leader'],
      ['leader', 'term 1'],
      ['leader', 'term 1'],
    ])
  })

  test('frame an entry only where it is on disk, and not another at its index', async () => {
    const { at } = await lessonOf('raft-figure-8')
    const framed = (step) =>
      replicaRowsOf(at(step, { entry: 4, look: ['n1'], messages: [] }), 950).framed
    expect(framed(1)).toMatchObject({ nodes: ['n1', 'n2'], text: 'on 2 of 5 disks' })
    const { at: replication, indexOf } = await lessonOf('raft-log-replication')
    expect(replicaRowsOf(replication(indexOf('entry'), { entry: 3 }), 950).framed.nodes).toEqual([])
  })

  test('have a line where the network is split', async () => {
    const { at } = await lessonOf('raft-figure-8')
    expect(replicaRowsOf(at(0), 950).divided).toEqual(['n3'])
  })

  test('mark two commands that are committed at one index, also in one term', async () => {
    const { at, indexOf } = await lessonOf('raft-why')
    expect(replicaRowsOf(at(indexOf('differ')), 950).conflicts).toEqual([3])
  })
})

test('a named client stands below a table of logs, and not below the rows that include it', async () => {
  const { at, indexOf } = await lessonOf('raft-figure-8-safe')
  const input = at(indexOf('reads'))
  expect([undrawnClients(input, ['logs']), undrawnClients(input, ['replicas'])]).toEqual([
    ['c2'],
    [],
  ])
})
