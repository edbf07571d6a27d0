import { fc, it } from '@fast-check/vitest'
import type { HistoryEvent } from '@lockstep/process'
import { describe, expect, test } from 'vitest'
import { labNamed, labs } from '../../src/areas.ts'
import { ArchiveCopy } from '../../src/live/saved/archive-copy.ts'
import { Excerpt } from '../../src/live/saved/excerpt.ts'
import { readHistoryFile } from '../../src/live/saved/read-history.ts'
import { judgeSaved } from '../../src/live/verdict/judge-saved.ts'
import { Page } from '../session/page.ts'
import { judgedWith, linesOf, newArchive } from './archived.ts'

const raft = labNamed('raft')
const read = async (lines: readonly string[]) =>
  (await readHistoryFile([lines.join('\n')]))?.header.run
const violation = {
  is: 'violated',
  by: 'one leader',
  rule: 'one leader',
  text: 'Two lead',
} as const

/** A run in which each row is a segment, an operation and an action. */
class SmallRun {
  readonly archive
  readonly history: HistoryEvent[] = []

  constructor(keptBytes = 1 << 20) {
    this.archive = newArchive(
      raft,
      new Excerpt({ segmentLength: 1, before: 3, after: 2, keptBytes }),
    )
  }

  get checked() {
    return { history: this.history, checks: [{ events: this.history.length }] }
  }

  get lines() {
    return linesOf(this.archive, this.checked)
  }

  grow(count: number): this {
    for (let left = count; left > 0; left--) {
      const row = this.history.length
      const columns = { node: [-1], peer: [-1], cause: [-1], name: [-1], value: [0] }
      const tables = { ids: [], names: [], glyphs: [], sentences: [] }
      const rows = { from: row, at: [row], step: [row], kind: ['mark'], ...columns, ...tables }
      this.archive.observe({ type: 'rows', rows })
      this.history.push({ type: 'invoke', at: row, client: 'g1', id: row, op: row })
      this.archive.actions.add({ at: row, by: 'g1', what: 'sent', op: row })('done')
    }
    return this
  }

  violate(step: number): this {
    this.archive.observe(judgedWith({ ...violation, step }))
    return this
  }

  async savedRows(): Promise<number[]> {
    const { excerpt } = await read(this.lines)
    return excerpt.flatMap((one) => (one.type === 'rows' ? one.rows.step : []))
  }
}

describe('the file of a live run', () => {
  it.prop([fc.nat(20), fc.nat(20), fc.nat(20)])(
    'has every action, and the events around the first violation, however late that is found',
    async (row, delay, rest) => {
      const run = new SmallRun()
        .grow(row + 1 + delay)
        .violate(row)
        .grow(rest)
        .violate(0)
      const all = run.history.map(({ id }) => id)
      expect(await run.savedRows()).toEqual(all.slice(Math.max(0, row - 3), row + 3))
      expect((await read(run.lines)).actions).toMatchObject(all.map((op) => ({ op, what: 'done' })))
    },
  )

  test('has the events around its discovery, if the violation is older than all that is kept', async () => {
    const run = new SmallRun(2_000).grow(100).violate(1).grow(50)
    expect(await run.savedRows()).toEqual([96, 97, 98, 99, 100, 101])
  })

  const turn = fc.record({ rows: fc.nat(5), room: fc.integer({ min: 1, max: 3_000 }) })
  it.prop([fc.array(turn, { maxLength: 25, size: 'max' }), fc.nat(20), fc.nat(40)])(
    "is on the host's page what it once was in the server, whenever the copying stops",
    (turns, foundIn, row) => {
      const [run, copy] = [new SmallRun(), new ArchiveCopy()]
      let expected: readonly string[] = []
      for (const [index, { rows, room }] of [...turns, { rows: 0, room: 1e9 }].entries()) {
        run.grow(rows)
        if (index === foundIn) run.violate(row)
        const part = run.archive.part({ request: 0, after: copy.position }, run.checked, room)
        copy.add(part)
        if (part.outcome !== undefined) expected = run.lines
        expect(copy.lines()).toEqual(expected)
      }
      expect(expected).toEqual(run.lines)
    },
  )

  test.for(labs)('keeps all that the pictures of $name draw', async (lab) => {
    for (const { scenario } of lab.experiments) {
      const [page, archive] = [new Page(), newArchive(lab)]
      await page.run({ type: 'open', scenario })
      for (const one of page.messages) {
        if (one.type === 'history') archive.observe({ type: 'operations', changed: one.operations })
        else if (one.type === 'judged') archive.observe(judgedWith(...one.verdicts))
        else archive.observe(one.type === 'opened' ? { ...one, world: 'live' } : one)
      }
      const lines = linesOf(archive)
      const [written, { excerpt, judged, opened }] = [JSON.parse(lines[0]).run, await read(lines)]
      expect([excerpt, judged, opened.system]).toEqual([
        written.excerpt,
        written.judged,
        written.opened.system,
      ])
    }
  })

  test.for([
    ['is newer', '"v":2', '"v":3', /version 3/],
    ['lacks events', '"from":1,', '"from":2,', /events are missing/],
    ['has a cycle of causes', '"cause":[-1]', '"cause":[0]', /run\.excerpt\.1\.rows/],
    ['has an object for a name', '"by":"g1"', '"by":{}', /run\.actions\.0/],
    ['is too deep', '"done"', `${'{"say":"","a":'.repeat(1e5)}1${'}'.repeat(1e5)}`, /line 1/],
  ] as const)('is refused if it %s', async ([, from, to, message]) => {
    const lines = new SmallRun().grow(3).lines.map((line) => line.replace(from, to))
    await expect(read(lines)).rejects.toMatchObject({
      code: 'bad-history',
      message: expect.stringMatching(message),
    })
  })

  it.prop([fc.nat()])('is refused wherever it is cut short', async (place) => {
    const { lines } = new SmallRun().grow(30)
    const text = lines.join('\n')
    const cut = text.slice(0, -1 - (place % (text.length - '{"lockstep"'.length)))
    for (const rest of [[cut], lines.slice(0, 1 + (place % 30))])
      await expect(read(rest)).rejects.toMatchObject({ code: 'bad-history' })
  })

  test.for(['violated', 'unknown'] as const)(
    'is judged %s if an invariant was, but no stored verdict replaces a checker',
    async (is) => {
      const tx = labNamed('tx')
      const value = { type: 'audited', money: 1200, deposited: 0, bookings: [], prepared: [] }
      const history: HistoryEvent[] = [
        { type: 'invoke', at: 0, client: 'you', id: 0, op: { type: 'audit' } },
        { type: 'ok', at: 1, client: 'you', id: 0, value },
      ]
      const verdictWith = async (rule: string) => {
        const archive = newArchive(tx)
        archive.observe(judgedWith({ ...violation, is, rule }))
        const lines = linesOf(archive, { history, checks: [{ events: 2 }] })
        return (await judgeSaved([lines.join('\n')]))?.verdict.is
      }
      expect(await verdictWith('an invariant')).toBe(is)
      expect(await verdictWith(tx.judges[0].name)).toBe('holds')
    },
  )
})
