import { hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { buy, startShop } from '../shop-process.ts'

async function opened(...flags: readonly string[]) {
  const shop = startShop(flags)
  onTestFinished(async () => void (await shop.kill()))
  return { ...shop, url: await shop.url }
}

async function started(...given: Parameters<typeof startServer>) {
  const server = await startServer(...given)
  onTestFinished(() => server.stop())
  return server
}

const read = async (url: string) => (await fetch(url)).json()

/** Buyer 1 can pay for three of four items. Then three others want the last one. */
async function sellOut(url: string) {
  const answers = []
  for (let n = 0; n < 4; n++) answers.push(await buy(url, 1, `click ${n}`))
  expect(await buy(url, 1, 'click 0')).toEqual(answers[0])
  answers.push(
    ...(await Promise.all(
      [2, 3, 4].map((buyer) => buy(url, buyer, buyer === 4 ? undefined : 'click 0')),
    )),
  )
  const ends = answers.map((one) => (one.is === 'refused' ? one.reason : one.is))
  expect(ends.slice(0, 4)).toEqual(['placed', 'placed', 'placed', 'no-money'])
  expect(ends.slice(4).toSorted()).toEqual(['placed', 'sold-out', 'sold-out'])
  expect(await read(`${url}/stock`)).toEqual({ left: 0 })
  const placed = answers.filter(({ is }) => is === 'placed').map(({ order }) => order)
  const stored = (await read(`${url}/orders`)) as { id: string }[]
  expect(new Set(stored.map(({ id }) => id))).toEqual(new Set(placed))
  return answers
}

test('the embedded shop sells out, logs a failed purchase under one id, and ends on a signal', async () => {
  const shop = await opened('--items', '4')
  const refused = (await sellOut(shop.url))[3]
  const [, id = '?'] =
    new RegExp(`order ${refused?.order} .* transaction (\\S+)`).exec(shop.log()) ?? []
  const story = shop
    .log()
    .split('\n')
    .filter((line) => line.split(/[\s="',]/).some((word) => word === id))
  for (const part of [/accounts.*no-money/, /stock/])
    expect(story).toContainEqual(expect.stringMatching(part))
  expect(await (await fetch(shop.url)).text()).toContain('秒杀')
  expect(await (await fetch(`${shop.url}/metrics`)).text()).toMatch(/^lockstep_tx_\w+\{.*\} [1-9]/m)
  shop.signal('SIGTERM')
  expect(await shop.ended).toBe(0)
})

test.for([
  [['--mode', '2pc'], '--mode must be'],
  [['--items', '1e3'], '--items must be'],
  [['--database', 'mysql://root@127.0.0.1:1/test'], 'needs --locks'],
  [['--only', 'orders'], 'needs --stock and --accounts'],
] as const)('the flags %j are refused', async ([flags, text]) => {
  const shop = startShop(flags)
  expect(await shop.ended).toBe(1)
  expect(shop.log()).toContain(text)
})

describe.skipIf(!hasServer('postgres') || !hasServer('etcd'))('on postgres', () => {
  test.for([
    ['saga', 'its own locks'],
    ['at', 'etcd'],
  ] as const)('the shop sells out in %s with %s', async ([mode, locks]) => {
    const { url } = await started('postgres')
    const more =
      locks === 'etcd' ? ['--locks', (await started('etcd')).url.replace('http', 'etcd')] : []
    await sellOut((await opened('--items', '4', '--mode', mode, '--database', url, ...more)).url)
  })
})

describe.skipIf(!hasServer('mariadb') || !hasServer('zookeeper'))('on mariadb', () => {
  test('the shop sells out with ZooKeeper, and keeps its sale when it restarts in another mode', async () => {
    const [{ url }, zooKeeper] = await Promise.all([started('mariadb'), started('zookeeper')])
    const data = await temporaryDirectory('lockstep-shop-')
    onTestFinished(() => data.remove())
    const flags = [
      '--database',
      url,
      '--locks',
      `zookeeper://127.0.0.1:${zooKeeper.port}`,
      '--data',
      data.path,
    ]
    const first = await opened('--items', '4', '--mode', 'tcc', ...flags)
    await sellOut(first.url)
    first.signal('SIGINT')
    expect(await first.ended).toBe(0)
    expect(await buy((await opened(...flags)).url, 5)).toMatchObject({ reason: 'sold-out' })
  })
})
