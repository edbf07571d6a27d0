import { mkdtempSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { removeTree, removeTreeSync } from '@lockstep/process/internal/node'
import { gradeStepped } from '../grading/grade-program.ts'
import type { GradingRequest } from '../grading/in-thread.ts'
import type { Report } from '../grading/report.ts'
import { sayNote } from '../sentences.ts'
import { withoutLiterals } from './code-lines.ts'
import { inJavaTerms, refusalOf, startNoteOf, uncompletedNoteOf } from './notes.ts'

/** A request to grade the text of a `Main.java`. */
export interface JavaRequest extends GradingRequest {
  /** The language of the warnings in the log. Default: English. */
  readonly lang?: 'en' | 'zh'
}

/** javac's messages are parsed, so they must not depend on the machine's language or encoding. */
const jvmOptions = [
  '-Dfile.encoding=UTF-8',
  '-Dsun.stderr.encoding=UTF-8',
  '-Dstderr.encoding=UTF-8',
  '-Duser.language=en',
  // A grading ends before the optimizing compiler has paid for itself.
  '-XX:TieredStopAtLevel=1',
]

/** `java` runs the first class of a file. This one also keeps early output off the protocol's stdout. */
const launcher =
  ' class LockstepLauncher { public static void main(String[] args) throws Throwable { System.setOut(System.err); Main.main(args); } }'

/**
 * Grades a `Main.java` with the `java` on the PATH, and explains its mistakes in Java's terms. The code runs
 * with this process's privileges.
 *
 * @throws `ProgramError` if `java` cannot be started.
 */
export async function gradeJava({
  code: text,
  lang = 'en',
  ...request
}: JavaRequest): Promise<Report> {
  const code = text.replace(/^\ufeff/, '').replaceAll(/\r\n?/g, '\n')
  const note = refusalOf(code)
  if (note !== undefined) {
    const tried = { scenarios: 0, inputs: 0, seeds: 0, firstSeed: request.firstSeed }
    return { result: 'error', tried, note, output: [] }
  }
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-'))
  const remove = (): void => removeTreeSync(folder)
  // The command ends by `exit` after a signal, which skips `finally`.
  process.on('exit', remove)
  try {
    const file = join(folder, 'Main.java')
    await writeFile(file, launchable(code))
    const command = ['java', ...jvmOptions, file] as const
    const report = await gradeStepped({ ...request, command }, { isPipelined: true })
    const output = report.output.map((line) =>
      translated(line.replace(folder + sep, '').replace(/ class LockstepLauncher.*/, ''), lang),
    )
    return explainedReport(code, { ...report, output })
  } finally {
    process.off('exit', remove)
    await removeTree(folder)
  }
}

/** Rewords the note of a Java program's report. */
export function explainedReport(code: string, report: Report): Report {
  if (report.note === undefined) {
    const note = report.result === 'no-progress' ? uncompletedNoteOf(code) : undefined
    return { ...report, ...(note && { note }) }
  }
  const { say, text } = report.note.fact
  const atStart = say === 'program-failed' && typeof text === 'string'
  const started = atStart ? startNoteOf(code, [text, ...report.output].join('\n')) : undefined
  return { ...report, note: started ?? inJavaTerms(code, report.note) }
}

/** Adds the launcher after the imports, and drops the package, which would need a folder. All lines stay. */
function launchable(code: string): string {
  const [header = '', declaration = ''] =
    /^(\s*package\s[^;]*;)?(?:\s*(?:import\s[^;]*)?;)*/.exec(withoutLiterals(code)) ?? []
  const imports = code.slice(declaration.length, header.length)
  return declaration.replace(/[^\n]/g, ' ') + imports + launcher + code.slice(header.length)
}

/** Translates the warning that `Node.java` logs. */
function translated(logged: string, lang: 'en' | 'zh'): string {
  return logged.replace(
    /Line (\d+): thenApply does not wait .* Use thenCompose$/,
    (_, line: string) => sayNote({ say: 'java-not-awaited', line }, lang),
  )
}
