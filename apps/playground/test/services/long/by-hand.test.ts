import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newExperiment } from '@lockstep/sim/internal'
import { Visitor } from '@lockstep/testing/visitor'
import { expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { startServer } from '../../../src/server/server.ts'

const patience = { timeout: 90_000, interval: 100 }

/** A live Raft like etcd, with its host and a guest. */
async function goLive() {
  const page = await mkdtemp(join(tmpdir(), 'lockstep-test-'))
  onTestFinished(() => rm(page, { recursive: true, force: true }))
  await writeFile(join(page, 'index.html'), '<html data-session="worker">')
  const server = await startServer({ host: '127.0.0.1', port: 0, page, live: true })
  onTestFinished(() => server.close())
  const [host, guest] = [await Visitor.connect(server.url), await Visitor.connect(server.url)]
  await host.ask({ type: 'go-live', scenario: newExperiment(labNamed('raft')) })
  await host.sees('judged')
  await guest.ask({ type: 'attach', run: host.latest.attached.run, key: await host.issue('act') })
  return { host, guest }
}

function rowsOf({ rows }, wanted) {
  return rows.flatMap(({ kind, node, ids }) =>
    kind.flatMap((one, i) => (one === wanted ? [ids[node[i]]] : [])),
  )
}

test('people work at single nodes of a live cluster', { timeout: 180_000 }, async () => {
  const { host, guest } = await goLive()
  const fault = (who, one) => who.ask({ type: 'fault', at: 0, fault: one })
  const type = (who, line, endpoint) => who.ask({ type: 'operate', at: 0, line, endpoint })
  const off = { type: 'load', at: 0, isOn: false }
  expect(await guest.ask(off)).toMatchObject({ code: 'forbidden' })
  expect(await host.ask(off)).toMatchObject({ type: 'done' })
  expect(await type(host, 'get x', 'n9')).toMatchObject({ code: 'no-endpoint' })

  await fault(host, { do: 'isolate', node: 'n1' })
  for (const who of [host, guest])
    expect(await type(who, 'get x --consistency=s', 'n1')).toMatchObject({ type: 'done' })
  expect(await fault(guest, { do: 'pause', node: 'you-n1' })).toMatchObject({ code: 'forbidden' })
  expect(await fault(guest, { do: 'pause', node: 'g1-n1' })).toMatchObject({ type: 'done' })

  await fault(host, { do: 'pause', node: 'n2' })
  await fault(host, { do: 'crash', node: 'n2' })
  await fault(host, { do: 'pause', node: 'n3' })
  await expect.poll(() => rowsOf(host, 'resume'), patience).toEqual(['g1-n1', 'n3'])

  await fault(host, { do: 'restart', node: 'n2', wipe: true })
  await expect
    .poll(() => guest.latest.unmodelled?.facts.map(({ say }) => say), patience)
    .toContain('unmodelled.etcd.disk')
})
