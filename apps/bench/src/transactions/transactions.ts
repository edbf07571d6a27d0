/** Measures transactions over two PostgreSQL servers, against the same statements by hand. */
import { inDirectory } from '@lockstep/servers'
import { Coordinator, type DecisionLog, PostgresAtResource, PostgresResource } from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import type { PoolClient } from 'pg'
import { median, medianRatio } from '../rounds.ts'
import {
  type Banks,
  updateBalance,
  manualTwoPhaseCommit,
  type Transfer,
  manualUndoLog,
} from './baselines.ts'
import {
  runLoad,
  row,
  type TransactionBenchOptions,
  type TransactionRow,
  withBanks,
} from './measuring.ts'
import { sagaRates } from './sagas.ts'
import { serviceRates } from './services.ts'

/** Measures with a server for each database, both of which sync their disks. */
export async function benchTransactions(
  options: TransactionBenchOptions,
): Promise<readonly TransactionRow[]> {
  const rows: TransactionRow[] = []
  // A high `max_prepared_transactions` enlarges the lock table and slows each scan of it. Throughput is
  // therefore measured with the customary limit of one prepared transaction per connection.
  await withBanks(100, async (banks, servers) => {
    for (const outstanding of options.outstanding)
      rows.push(...(await rates(banks, outstanding, options)))
    const outstandingMax = Math.max(...options.outstanding)
    rows.push(...(await serviceRates(servers, outstandingMax, options)))
    for (const server of servers.slice(0, 1))
      rows.push(...(await sagaRates(server, outstandingMax, options)))
  })
  return [...rows, await withBanks(options.inDoubt, (banks) => recovery(banks, options.inDoubt))]
}

/** The commit protocols. Each has two contenders: ours, and a hand-written baseline. */
const kinds = ['prepared, with locks', 'undo records (AT)'] as const

function rates(
  banks: Banks,
  outstanding: number,
  options: TransactionBenchOptions,
): Promise<readonly TransactionRow[]> {
  return inDirectory(async (directory) => {
    const { log, syncs } = countingSyncs(await openFileLog(directory))
    const coordinator = await Coordinator.open({
      name: 'bench',
      log,
      resources: {
        east: new PostgresResource(banks.east),
        west: new PostgresResource(banks.west),
        'east-at': new PostgresAtResource(banks.east),
        'west-at': new PostgresAtResource(banks.west),
      },
    })
    const coordinated =
      (from: 'east' | 'east-at', to: 'west' | 'west-at'): Transfer =>
      (account) =>
        coordinator.run(async (transaction) => {
          const sessions = await Promise.all([transaction.on(from), transaction.on(to)])
          await Promise.all(
            sessions.map((one, side) =>
              one.query(updateBalance, [String(account), side === 0 ? '-1' : '1']),
            ),
          )
        })
    const contenders = [
      coordinated('east', 'west'),
      manualTwoPhaseCommit(banks),
      coordinated('east-at', 'west-at'),
      manualUndoLog(banks),
    ]
    const perSecond = contenders.map((): number[] => [])
    const syncsPerTransaction: number[] = []
    for (let round = -1; round < options.rounds; round++) {
      for (let turn = 0; turn < contenders.length; turn++) {
        const at = (turn + round + 1) % contenders.length
        const before = syncs()
        const { count, tookMs } = await runLoad(contenders[at] as Transfer, outstanding, options)
        if (round < 0) continue
        perSecond[at]?.push((count / tookMs) * 1000)
        if (at === 0) syncsPerTransaction.push((syncs() - before) / count)
      }
    }
    await coordinator.close()
    return kinds.flatMap((kind, at) => {
      const ours = perSecond[2 * at] ?? []
      const theirs = perSecond[2 * at + 1] ?? []
      return [
        row(`${kind}: transactions a second`, outstanding, median(ours)),
        row(`${kind}: the same by hand, without recovery`, outstanding, median(theirs)),
        row(`${kind}: ratio`, outstanding, medianRatio(ours, theirs)),
        ...(at === 0
          ? [row('syncs of the log for each transaction', outstanding, median(syncsPerTransaction))]
          : []),
      ]
    })
  })
}

/** Counts the syncs of a log. Decisions that become durable together have shared one. */
function countingSyncs(log: DecisionLog): {
  readonly log: DecisionLog
  readonly syncs: () => number
} {
  let syncs = 0
  let isCounted = false
  return {
    syncs: () => syncs,
    log: {
      begin: () => log.begin(),
      save: async (decision) => {
        await log.save(decision)
        if (isCounted) return
        isCounted = true
        syncs++
        setImmediate(() => {
          isCounted = false
        })
      },
      remove: (transaction) => log.remove(transaction),
      close: () => log.close(),
    },
  }
}

/** Times how long a new coordinator takes to commit the in-doubt transactions of a crashed one. */
function recovery({ east, west }: Banks, inDoubt: number): Promise<TransactionRow> {
  return inDirectory(async (directory) => {
    const healthy = { east: new PostgresResource(east), west: new PostgresResource(west) }
    const name = 'bench-recovery'
    const crashing = await Coordinator.open({
      name,
      log: await openFileLog(directory),
      resources: { east: new PrepareOnlyResource(east), west: new PrepareOnlyResource(west) },
      patienceMs: 1,
    })
    for (let done = 0; done < inDoubt; done += 20) {
      const batch = Array.from({ length: Math.min(20, inDoubt - done) }, (_, at) => done + at)
      await Promise.all(
        batch.map((account) =>
          crashing.run(async (transaction) => {
            for (const side of ['east', 'west'] as const) {
              await (await transaction.on(side)).query(updateBalance, [account, 1])
            }
          }),
        ),
      )
    }
    await crashing.close()
    const log = await openFileLog(directory)
    const began = performance.now()
    const coordinator = await Coordinator.open({ name, log, resources: healthy })
    while (coordinator.status.unfinished.length > 0) await coordinator.recover()
    const tookMs = performance.now() - began
    await coordinator.close()
    return row(
      `seconds until ${inDoubt.toLocaleString('en')} in doubt have ended`,
      1,
      tookMs / 1000,
    )
  })
}

/** A participant that prepares, but never receives the decision. */
class PrepareOnlyResource extends PostgresResource<PoolClient> {
  override finish(): Promise<never> {
    return Promise.reject(new Error('the decision is dropped'))
  }
}
