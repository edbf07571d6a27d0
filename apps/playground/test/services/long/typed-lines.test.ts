import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Fault } from '@lockstep/process'
import { type Lab, personId, run, type Scenario } from '@lockstep/sim'
import { belongsTo, historyCards } from '@lockstep/sim/internal'
import { Visitor } from '@lockstep/testing/visitor'
import { afterAll, beforeAll, expect, type TestContext, test, vi } from 'vitest'
import { labNamed, labs } from '../../../src/areas.ts'
import { startServer } from '../../../src/server/server.ts'
import { messagesWithoutFate } from './message-fates.ts'
import { comparable, typedLines } from '../typed-lines.ts'

const patience = { timeout: 60_000, interval: 100 }
/** Few processes, and sessions that no stall of the machine ends. */
const settings: Readonly<Record<string, object>> = {
  zk: { sessionTimeoutMs: 30_000 },
  idgen: { workerIds: 'own' },
  shop: { ids: 'uuid', lock: 'redis', log: 'disk' },
}
let page = ''

beforeAll(async () => {
  page = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
  await writeFile(join(page, 'index.html'), '<html data-session="worker">')
})

afterAll(() => rm(page, { recursive: true, force: true }))

/** An idle cluster into which these lines were typed. */
function scenarioOf(lab: Lab, lines: readonly string[], atMs = 0): Scenario {
  return {
    ...lab.scenario,
    nodes: lab.roles.includes('leader') ? 2 : 1,
    config: settings[lab.name] ?? {},
    work: { script: [], timeoutMs: 30_000 },
    hand: lines.map((line) => [atMs, lab.views.console.parse(line, ['n1'])]),
    faults: [],
    healMs: atMs + 100,
    quietMs: 100,
  }
}

async function goLive(scenario: Scenario, { onTestFinished }: TestContext) {
  const server = await startServer({ host: '127.0.0.1', port: 0, page, live: true })
  onTestFinished(() => server.close())
  const host = await Visitor.connect(server.url)
  await host.ask({ type: 'go-live', scenario })
  await host.sees('judged')
  return { host, url: server.url }
}

async function type(person: Visitor, line: string): Promise<string> {
  const response = await person.ask({ type: 'operate', at: 0, line })
  return comparable('text' in response ? response.text : response.type)
}

async function inject(person: Visitor, ...faults: Fault[]): Promise<void> {
  for (const fault of faults)
    expect(await person.ask({ type: 'fault', at: 0, fault })).toMatchObject({ type: 'done' })
}

/** Concludes the run: the checkers raise no alarm, every message has its fate, and no row names a session. */
async function expectSoundEnd(host: Visitor): Promise<void> {
  await host.ask({ type: 'conclude' })
  const { verdict, steps } = await host.sees('judged', ({ live }) => live?.stage === 'final')
  expect(verdict).toMatchObject({ is: 'holds' })
  await vi.waitFor(() => expect(messagesWithoutFate(host.rows, steps)).toEqual([]), patience)
  expect(host.rows.at(-1)?.ids.filter((id) => id.includes('.'))).toEqual([])
}

test.for(labs)(
  'a live $name answers typed lines as its simulation does',
  { timeout: 120_000 },
  async (lab, context) => {
    const lines = typedLines[lab.name] ?? []
    const { history } = await run(lab, scenarioOf(lab, lines, 3_000))
    // A watch event has a card, and answers no line.
    const cards = historyCards(history, lab.views).filter(
      ({ client, text }) => belongsTo(client, personId) && !text.includes('WatchedEvent'),
    )
    expect(cards.map(({ outcome }) => outcome)).toEqual(lines.map(() => 'ok'))

    const { host } = await goLive(scenarioOf(lab, []), context)
    const answers: string[] = []
    for (const line of lines) answers.push(await type(host, line))
    expect(answers).toEqual(cards.map(({ text }) => comparable(text)))
    await expectSoundEnd(host)
  },
)

test("a person's session ends only with their client or their link", {
  timeout: 180_000,
}, async (context) => {
  const { host, url } = await goLive(scenarioOf(labNamed('zk'), ['alive /host 1']), context)
  await expect.poll(() => host.operations.get(1)?.outcome, patience).toBe('ok')
  const guest = await Visitor.connect(url)
  await guest.ask({
    type: 'attach',
    run: host.latest.attached?.run ?? '',
    key: await host.issue('act'),
  })
  await type(guest, 'alive /guest 2')

  await inject(host, { do: 'pause', node: personId })
  const held = type(host, 'watch /guest')
  await type(guest, 'set /guest 3')
  await inject(host, { do: 'resume', node: personId })
  expect(await held).toContain('→ 3')

  await inject(host, { do: 'crash', node: 'n1' }, { do: 'crash', node: 'n2' })
  await inject(host, { do: 'restart', node: 'n1' }, { do: 'restart', node: 'n2' })
  await host.ask({ type: 'conclude' })
  expect(await type(host, 'latest /guest')).toContain('→ 3')
  await host.ask({ type: 'link', right: 'act', do: 'withdraw' })
  await expect.poll(() => type(host, 'latest /guest'), patience).toContain('missing')
  expect(await type(host, 'watch /host')).toContain('→ 1')

  // The watch dies with the client, so the next session owes the checker no event.
  await inject(host, { do: 'crash', node: personId }, { do: 'restart', node: personId })
  for (const line of ['set /host 4', 'get /host']) await type(host, line)
  await expectSoundEnd(host)
  const sessionOf = (line: string) =>
    [...host.operations.values()].find(({ asked }) => asked === line)?.client
  expect(['get -w /guest', 'get -w /host', 'get /host'].map(sessionOf)).toEqual([
    'you',
    'you',
    'you.2',
  ])
})
