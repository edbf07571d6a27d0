import { messageOf } from '@lockstep/process/async'
import { Coordinator, type Decision, TxError } from '@lockstep/tx'
import { printDiagnostic, printJson, printLine, printTable } from '../terminal/output.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import {
  type Databases,
  openDatabases,
  openLog,
  type Participants,
  type InDoubtBranch,
  listInDoubt,
} from './databases.ts'

interface RecoverOptions extends Participants {
  readonly name: string
  readonly log: string
  readonly json?: boolean
}

/** A branch that recovery committed or rolled back. */
interface ResolvedBranch {
  readonly transaction: string
  readonly database: string
  readonly end: string
}

/** The outcome of recovering a coordinator. */
interface RecoveryResult {
  readonly ended: readonly ResolvedBranch[]
  /** Committed transactions that are not complete, and may never be. */
  readonly unfinished: readonly Decision[]
  /** Branches that recovery left alone, because the log does not know their decision. */
  readonly unknown: readonly InDoubtBranch[]
  /** Databases on which recovery failed, with the reason. */
  readonly failed: Readonly<Record<string, string>>
}

/** Resolves a coordinator's in-doubt transactions, and reports those that remain. */
export async function recover(options: RecoverOptions): Promise<void> {
  const databases = await openDatabases(options)
  try {
    const result = await runRecovery(options, databases)
    if (options.json === true) printJson(result)
    else printResult(result)
    const { unfinished, unknown, failed } = result
    const isDone = unfinished.length + unknown.length + Object.keys(failed).length === 0
    if (!isDone) process.exitCode = exit.unexpected
  } finally {
    await databases.close()
  }
}

async function runRecovery(
  { name, log }: RecoverOptions,
  databases: Databases,
): Promise<RecoveryResult> {
  const ended: ResolvedBranch[] = []
  const failed: Record<string, string> = {}
  const coordinator = await Coordinator.open({
    name,
    resources: databases.resources,
    log: await openLog(log, name),
    observer: {
      recovered: (transaction, database, end) => ended.push({ transaction, database, end }),
      failed: (database, error) => {
        // A branch that the log does not know is listed below, and is no failure of its database.
        if (error instanceof TxError && error.code === 'no-such-transaction') return
        failed[database] = messageOf(error)
      },
    },
  }).catch((error: unknown) => {
    throw error instanceof TxError && error.code === 'invalid-option'
      ? new UsageError(error.message)
      : error
  })
  try {
    for (const [database, result] of Object.entries(await coordinator.recover()))
      if ('error' in result) failed[database] = String(result.error)
    const { unfinished } = coordinator.status
    const isReachable = Object.keys(failed).length === 0
    const left = isReachable ? await listInDoubt(databases, name) : { waiting: [], unreachable: [] }
    if (left.unreachable.length > 0) failed['behind a service'] = left.unreachable.join('; ')
    return { ended, unfinished, unknown: left.waiting, failed }
  } finally {
    await coordinator.close()
  }
}

function printResult({ ended, unfinished, unknown, failed }: RecoveryResult): void {
  const rows = ended.map(({ transaction, database, end }) => [transaction, database, end])
  if (rows.length > 0) printTable([['transaction', 'database', 'end'], ...rows])
  for (const { transaction, branches, last, ends = {} } of unfinished) {
    if (last !== undefined) {
      printLine(`${transaction} is in doubt until ${last.resource} answers.`)
      continue
    }
    const outcomes = branches.map(({ resource }) => `${resource}: ${ends[resource] ?? 'no answer'}`)
    printLine(`${transaction} must commit, but not all databases have (${outcomes.join(', ')}).`)
  }
  for (const { transaction, database, service } of unknown) {
    const hint = service === undefined ? '' : `, or no --service leads to '${service}'`
    printLine(
      `${database} still holds ${transaction}, because the log does not know its decision${hint}.`,
    )
  }
  for (const [database, reason] of Object.entries(failed)) printDiagnostic(`${database}: ${reason}`)
  const problems = unfinished.length + unknown.length + Object.keys(failed).length
  if (rows.length + problems === 0) printLine('No transaction is in doubt.')
}
