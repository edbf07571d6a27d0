/** One process of the test with many kills: a replica of the root or of a service. Its argument is a `Role` as JSON. */
import { randomInt, randomUUID } from 'node:crypto'
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { Coordinator, type Mode, TxError } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { remoteService, Service, type ServiceSession } from '@lockstep/tx/services'
import { accountCount, bankOf, book, type Booking, modes, poolOf, secret } from './chain-bank.ts'

interface Next {
  readonly name: string
  readonly url: string
}

export type Role =
  | {
      readonly is: 'root'
      readonly name: string
      readonly next: Next
      readonly log: string
      readonly journal: string
      readonly lanes: number
    }
  | {
      readonly is: 'service'
      readonly name: string
      readonly port: number
      readonly database: string
      readonly next?: Next
    }

/** The first amount is for the service that gets this. */
interface Transfer extends Omit<Booking, 'amount'> {
  readonly amounts: readonly number[]
  readonly failsAt: number
}

async function pass(next: ServiceSession, transfer: Transfer): Promise<void> {
  const response = await next.fetch('/transfer', { method: 'POST', body: JSON.stringify(transfer) })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
}

function serve({ name, port, database, next }: Extract<Role, { is: 'service' }>): void {
  const resources = {
    db: bankOf(poolOf(database)),
    ...(next && { next: remoteService({ ...next, secret }) }),
  }
  const service = new Service({
    name,
    resources,
    secrets: { 'root-*': secret },
    observer: {
      failed: (resource, error) => {
        if (error instanceof TxError && error.code === 'dirty-write') console.log(resource, error)
      },
    },
  })
  const server = createServer((request, response) => {
    const transfer = (): Promise<object> =>
      service.join(request, response, async (joined) => {
        const {
          amounts: [amount = 0, ...amounts],
          ...rest
        } = (await json(request)) as Transfer
        if (joined.mode === 'tcc' || joined.mode === 'saga')
          await (await joined.on('db')).book({ ...rest, amount })
        else await book(await joined.on('db'), { ...rest, amount })
        if (next !== undefined) await pass(await joined.on('next'), { ...rest, amounts })
        if (rest.failsAt === amounts.length) throw new Error('refused on purpose')
        return {}
      })
    ;(request.url === '/lockstep' ? service.answer(request) : transfer()).then(
      (body) => response.end(JSON.stringify(body)),
      (error: unknown) => response.writeHead(500).end(`${name}: ${String(error)}`),
    )
  })
  server.listen(port, '127.0.0.1')
}

async function coordinate({
  name,
  next,
  log,
  journal,
  lanes,
}: Extract<Role, { is: 'root' }>): Promise<void> {
  const note = (line: string): void => appendFileSync(journal, `${line}\n`)
  const coordinator = await Coordinator.open({
    name,
    resources: { next: remoteService({ ...next, secret, orderTimeoutMs: 5_000 }) },
    log: await openFileLog(log),
    recoverEveryMs: 300,
    patienceMs: 1_000,
    observer: { damaged: (transaction) => note(`${transaction} damaged`) },
  })
  setInterval(() => note(`${name} unfinished ${coordinator.status.unfinished.length}`), 500)
  const lane = async (): Promise<void> => {
    for (;;) {
      const [mode, id] = [modes[randomInt(modes.length)] as Mode, randomUUID()]
      const [first, second] = [randomInt(-9, 10), randomInt(-9, 10)]
      const transfer = {
        id,
        account: randomInt(accountCount),
        amounts: [first, second, -first - second],
        failsAt: randomInt(30),
      }
      note(`${id} begun ${mode}`)
      const end = await coordinator
        .run(async (one) => pass(await one.on('next'), transfer), { mode, timeoutMs: 4_000 })
        .then(
          () => `committed ${mode}`,
          (error: unknown) =>
            `${error instanceof TxError && error.maybeApplied ? 'unknown' : 'rolled-back'} ${mode} ${JSON.stringify(String(error))}`,
        )
      note(`${id} ${end}`)
      if (!end.startsWith('committed')) await new Promise((done) => setTimeout(done, 100))
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
}

const role = JSON.parse(process.argv[2] ?? '') as Role
if (role.is === 'root') await coordinate(role)
else serve(role)
