/** Measures a transaction across two services, against the same calls and statements without coordination. */
import { type ChildProcess, fork } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { inDirectory, type RunningServer } from '@lockstep/servers'
import { Coordinator } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { remoteService, type ServiceSession } from '@lockstep/tx/services'
import { median, medianRatio } from '../rounds.ts'
import type { Transfer } from './baselines.ts'
import {
  measureRates,
  type Rates,
  row,
  type TransactionBenchOptions,
  type TransactionRow,
} from './measuring.ts'

const program = new URL('./bank-service.ts', import.meta.url)

/** The uncoordinated baselines, in which each service commits on its own. */
const baselines = [
  { path: '/local', name: 'in local transactions' },
  { path: '/autocommit', name: 'with autocommit' },
]

async function post(
  send: ServiceSession['fetch'],
  to: string,
  account: number,
  side: number,
): Promise<void> {
  const body = JSON.stringify([account, 2 * side - 1])
  // These options make `fetch` faster, and a session sets them. So the baselines get them too.
  const response = await send(to, { method: 'POST', body, redirect: 'error', window: null })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
}

/** Each server gets a service. The caller calls one after the other, and each call has one UPDATE. */
export async function serviceRates(
  servers: readonly RunningServer[],
  outstanding: number,
  options: TransactionBenchOptions,
): Promise<readonly TransactionRow[]> {
  const secret = randomUUID()
  const children = servers.map(({ url }, side) => fork(program, [`bank${side}`, url, secret]))
  try {
    const urls = await Promise.all(children.map(urlOf))
    const pids = [...children, ...servers].map(({ pid = 0 }) => pid)
    const resources = Object.fromEntries(
      urls.map((url, side) => [`bank${side}`, remoteService({ name: `bank${side}`, url, secret })]),
    )
    return await inDirectory(async (directory) => {
      await using coordinator = await Coordinator.open({
        name: 'bench',
        resources,
        log: await openFileLog(directory),
      })
      const coordinated: Transfer = (account) =>
        coordinator.run(async (transaction) => {
          for (const side of urls.keys())
            await post((await transaction.on(`bank${side}`)).fetch, '/joined', account, side)
        })
      const uncoordinated = baselines.map(
        ({ path }): Transfer =>
          async (account) => {
            for (const [side, url] of urls.entries()) await post(fetch, url + path, account, side)
          },
      )
      const [ours, ...others] = await measureRates(
        [coordinated, ...uncoordinated],
        outstanding,
        pids,
        options,
      )
      return ours === undefined ? [] : rowsOf(ours, others, outstanding)
    })
  } finally {
    await Promise.all(
      children.map((child) => (child.kill() ? once(child, 'exit') : Promise.resolve())),
    )
  }
}

function rowsOf(
  ours: Rates,
  others: readonly Rates[],
  outstanding: number,
): readonly TransactionRow[] {
  const own = (figure: string, value: number): TransactionRow =>
    row(`across services: ${figure}`, outstanding, value)
  return [
    own('transactions a second', median(ours.perSecond)),
    ...others.flatMap(({ perSecond, perCpuSecond }, at) => [
      own(`uncoordinated, ${baselines[at]?.name}`, median(perSecond)),
      own('ratio to that', medianRatio(ours.perSecond, perSecond)),
      own('ratio per CPU second', medianRatio(ours.perCpuSecond, perCpuSecond)),
    ]),
  ]
}

function urlOf(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    child.once('message', (port) => resolve(`http://127.0.0.1:${Number(port)}`))
    child.once('exit', () => reject(new Error('a service of the bench has ended')))
  })
}
