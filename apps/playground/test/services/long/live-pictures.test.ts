import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readClusterFile } from '@lockstep/cluster'
import { type Control, connectControl } from '@lockstep/host'
import type { Fault, NodeId } from '@lockstep/process'
import { type Lab, labFor, type Portrait, writeOut } from '@lockstep/sim'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { deletedOf } from '../../../src/page/pictures/logs/deleted.ts'
import type { PictureInput } from '../../../src/page/pictures/picture-input.ts'
import { Run } from '../../../src/page/run/run.ts'
import { healthyLink, linkKey } from '../../../src/page/run/states.ts'
import type { Page } from '../../session/page.ts'
import { livePage } from '../live-page.ts'

const patience = { timeout: 60_000, interval: 100 }
/** Logs that are compacted often, and a shop with few processes. */
const settings: Readonly<Record<string, object>> = {
  raft: { snapshotEntries: 4, keepEntries: 2 },
  zab: { snapshotTxns: 4, keepTxns: 1 },
  idgen: { workerIds: 'own' },
  shop: { ids: 'uuid', lock: 'redis', log: 'disk' },
}

const withoutBackground: Readonly<Record<string, string>> = {
  tx: 'transfer 1 1 east north n1',
  shop: 'buy 1',
}

/** The folder for temporary files of this test alone. */
let own = ''

beforeAll(async () => {
  own = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
  vi.stubEnv('TMPDIR', own)
})

afterAll(async () => {
  vi.unstubAllEnvs()
  await rm(own, { recursive: true, force: true })
})

/** Asks a node itself, past the live run. */
async function connect(lab: Lab, id: NodeId): Promise<Control> {
  for (const directory of (await readdir(own)).map((name) => join(own, name))) {
    const file = await readClusterFile(directory)
    const url = file?.nodes.find((node) => node.id === id)?.url
    if (file?.lab === lab.name && url !== undefined)
      return connectControl(url, file.cluster, await readFile(join(directory, 'secret'), 'utf8'))
  }
  throw new Error(`${id} does not run`)
}

/** The page's own run, from all messages so far. */
function runOf({ opened, messages }: Page): Run {
  if (opened === undefined) throw new Error('nothing is open')
  const run = new Run(opened)
  for (const message of messages) {
    if (message.type === 'rows') run.append(message.rows)
    if (message.type !== 'summaries') continue
    // A change at a row that has not arrived would be ahead of the cursor, or never shown.
    expect(message.changes.filter(({ row }) => row >= run.length)).toEqual([])
    run.summarize(message.changes)
  }
  return run
}

/** A clock runs on without a step of its process, and the picture lets it. */
function withoutClocks({ readings = [], ...portrait }: Portrait = {}): Portrait {
  return { ...portrait, readings: readings.filter(({ isClock }) => isClock !== true) }
}

async function expectTruePictures(lab: Lab, page: Page, down: readonly NodeId[]): Promise<void> {
  const { views } = labFor(lab, writeOut(lab, page.opened?.scenario ?? lab.scenario))
  const run = runOf(page)
  const row = run.length - 1
  for (const id of run.nodesAt(row)) {
    expect([id, run.statusAt(id, row)]).toEqual([id, down.includes(id) ? 'down' : 'up'])
    if (down.includes(id)) continue
    await using control = await connect(lab, id)
    const { view } = await control.look()
    const summary = views.summary(view)
    const compacted = summary.log?.compacted ?? 0
    const isShown = ({ index }: { index: number }): boolean =>
      index > Math.max(compacted, (summary.log?.end ?? 0) - 60)
    expect({
      summary: {
        ...run.summaries.after(id, row),
        note: summary.note && run.summaries.after(id, row)?.note,
      },
      log: (run.logs.after(id, row) ?? []).filter(isShown),
      board: run.boards.after(id, row) ?? [],
      portrait: withoutClocks(run.portraits.after(id, row)),
      id,
    }).toEqual({
      id,
      summary,
      log: summary.log === undefined ? [] : (views.log?.(view) ?? []).filter(isShown),
      board: views.board?.(view) ?? [],
      portrait: withoutClocks(views.portrait?.(view, id)),
    })
  }
}

/** Without a crash, no picture strikes through an entry that its node had committed. */
function expectNoCommittedEntryDeleted(run: Run): void {
  for (const [id, { rows }] of run.logs.all) {
    for (const [i, row] of rows.entries()) {
      const commit = run.summaries.after(id, rows[i - 1] ?? 0)?.log?.commit ?? 0
      const deleted = deletedOf({ run, moment: { row } } as PictureInput, id)
      const isLostNow = deleted.some((one) => run.logs.after(id, rows[i - 1] ?? 0)?.includes(one))
      expect(deleted.filter(({ index }) => isLostNow && index <= commit)).toEqual([])
    }
  }
}

/** The links between two servers, as the sender itself reports them and as the picture has them. */
async function expectTrueLinks(lab: Lab, page: Page, [from, to]: readonly [NodeId, NodeId]) {
  await using control = await connect(lab, from)
  const reported: string[] = []
  control.onEvents((events) => {
    const ofLink = events.filter(({ kind, peer }) => peer === to && /^(cut|slow)$/.test(kind))
    reported.push(...ofLink.map(({ kind, value }) => `${kind} ${value}`))
  })
  await control.look()
  await inject(page, { do: 'pause', node: from })
  await inject(page, { do: 'slow', from, to, by: 7 })
  await inject(page, { do: 'resume', node: from })
  await inject(page, { do: 'cut', from, to })
  await vi.waitFor(() => {
    const { states, length } = runOf(page)
    expect(reported).toEqual(['slow 7000', 'cut 0'])
    expect(states.links.after(linkKey(from, to), length)).toEqual({
      ...healthyLink,
      cut: true,
      slow: 7_000,
    })
    expect(states.link(to, from, length)).toEqual(healthyLink)
  }, patience)
}

async function inject(page: Page, fault: Fault): Promise<void> {
  expect(await page.answer(page.ask({ type: 'fault', at: 0, fault }))).toMatchObject({
    type: 'done',
  })
}

/** Lets the background client finish some operations, and stops it. Where there is none, a person types them. */
async function work(page: Page, operations: number): Promise<void> {
  await vi.waitFor(() => expect(page.judged).toBeDefined(), patience)
  const line = withoutBackground[page.opened?.scenario.lab ?? '']
  if (line !== undefined) {
    for (let i = 0; i < operations; i++)
      await page.answer(page.ask({ type: 'operate', at: 0, line }))
    return
  }
  const ended = () => page.rows.filter(({ kind }) => /^(ok|fail|info)$/.test(kind)).length
  const wanted = ended() + operations
  await vi.waitFor(() => expect(ended()).toBeGreaterThanOrEqual(wanted), patience)
  await inject(page, { do: 'crash', node: 'c1' })
}

test.concurrent.for(labs)(
  "the pictures of a live $name show the nodes' own state, through load, crash, restart and wipe",
  { timeout: 240_000 },
  async (lab, { onTestFinished }) => {
    const page = livePage()
    onTestFinished(() => page.end())
    const areTrue = (...down: NodeId[]) =>
      vi.waitFor(() => expectTruePictures(lab, page, down), patience)
    const nodes = lab.roles.includes('leader') ? 3 : 1
    page.ask({ type: 'go-live', lab: lab.name, nodes, settings: settings[lab.name] ?? {} })
    await work(page, 8)
    await areTrue()
    expectNoCommittedEntryDeleted(runOf(page))

    const [victim = '', other = ''] = page.opened?.nodes.toReversed() ?? []
    await expectTrueLinks(lab, page, [victim, other])
    await inject(page, { do: 'crash', node: victim })
    await inject(page, { do: 'mend', from: victim, to: other })
    await areTrue(victim)
    await inject(page, { do: 'restart', node: victim })
    await areTrue()
    expect(runOf(page).states.link(victim, other, page.rows.length).cut).toBe(false)

    // Cut off, it cannot fetch what it lost, so the picture must forget that too.
    await inject(page, { do: 'isolate', node: victim })
    await inject(page, { do: 'lose-disk', node: victim })
    await inject(page, { do: 'restart', node: victim })
    await areTrue()
    await inject(page, { do: 'pause', node: other })
    await inject(page, { do: 'heal' })
    await work(page, 2)
    await areTrue()
    const { states, length } = runOf(page)
    for (const key of states.links.all.keys())
      expect([key, states.links.after(key, length)]).toEqual([key, healthyLink])
  },
)
