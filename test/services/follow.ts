import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { changed, isAsPrinted, type Step } from '../tutorial.ts'

/** Where the commands of a page run. */
interface Shell {
  readonly cwd: string
  readonly env: NodeJS.ProcessEnv
}

/** A short name for a step of a page. */
export function titleOf(step: Step): string {
  return step.does === 'run' ? step.command : step.path
}

/**
 * What a command prints. A command that never ends by itself is stopped once it printed what it should, or when
 * the test gives up.
 */
async function outputOf(
  step: Step & { does: 'run' },
  { cwd, env }: Shell,
  givenUp: AbortSignal,
): Promise<string> {
  // The port of the page may be taken here.
  const written = step.command === 'npm start' ? 'npm start -- --port 0' : step.command
  // The root declares this command, so npx would first read all of `node_modules` and link the copy into its cache.
  const command = written.replaceAll('npx lockstep', 'lockstep')
  const shell = spawn('sh', ['-c', `(${command}) 2>&1`], {
    cwd,
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
    detached: true,
  })
  // As a terminal does: every process of the command gets the signal.
  const interrupt = (): void => {
    if (shell.pid !== undefined) process.kill(-shell.pid, 'SIGINT')
  }
  givenUp.addEventListener('abort', interrupt, { once: true })
  let output = ''
  let isStopped = false
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text
    if (isStopped || !step.isStopped || !isAsPrinted(output, step.printed)) return
    isStopped = true
    interrupt()
  })
  // A command may end before it reads. What it printed decides.
  shell.stdin.on('error', () => undefined)
  shell.stdin.end(step.typed.map((line) => `${line}\n`).join(''))
  await once(shell, 'close')
  givenUp.removeEventListener('abort', interrupt)
  return output
}

/** Does what a step says. Returns what a command printed if the page says otherwise. */
export async function follow(
  step: Step,
  shell: Shell,
  givenUp: AbortSignal,
): Promise<string | undefined> {
  if (step.does === 'run') {
    const output = await outputOf(step, shell, givenUp)
    return isAsPrinted(output, step.printed) ? undefined : output
  }
  const file = join(shell.cwd, step.path)
  await mkdir(dirname(file), { recursive: true })
  const isNew = step.does === 'write'
  await writeFile(file, isNew ? step.text : changed(await readFile(file, 'utf8'), step.text))
  return undefined
}
