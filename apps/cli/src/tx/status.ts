import { printDiagnostic, printJson, printLine, printTable } from '../terminal/output.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { openDatabases, type Participants, type InDoubtBranch, listInDoubt } from './databases.ts'

interface StatusOptions extends Participants {
  readonly name?: string
  readonly json?: boolean
}

/** Lists the in-doubt branches of all participants. */
export async function status(options: StatusOptions): Promise<void> {
  if (options.service !== undefined && options.name === undefined)
    throw new UsageError('A service answers for one coordinator. Give its --name.')
  const databases = await openDatabases(options)
  try {
    const { waiting, unreachable } = await listInDoubt(databases, options.name)
    for (const reason of unreachable) printDiagnostic(`No answer from ${reason}`)
    if (unreachable.length > 0) process.exitCode = exit.unexpected
    if (options.json === true) return printJson({ waiting })
    if (waiting.length + unreachable.length === 0) return printLine('Nothing waits for a decision.')
    const head = ['database', 'coordinator', 'transaction', 'age', 'service']
    printTable([head, ...waiting.map(cellsOf)])
  } finally {
    await databases.close()
  }
}

function cellsOf({
  database,
  coordinator,
  transaction,
  ageMs,
  service = '',
}: InDoubtBranch): readonly string[] {
  return [
    database,
    coordinator,
    transaction,
    ageMs === undefined ? 'unknown' : ageText(ageMs),
    service,
  ]
}

function ageText(ms: number): string {
  const seconds = Math.floor(ms / 1_000)
  if (seconds < 120) return `${seconds} s`
  return seconds < 7_200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3_600)} h`
}
