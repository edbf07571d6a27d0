import { exec, execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import type { SourceExcerpt } from '@lockstep/patterns/lab'
import { readRecording } from '../../src/traced/stored-recordings.ts'
import { afterAll, describe, expect, test } from 'vitest'
import { experiments } from '../../tools/explanations/experiments.ts'
import { forDebian, jars } from '../../tools/recorder/debian-spring.ts'
import { excerptsOf } from '../../tools/recorder/excerpts.ts'
import { canRecord, compileRecorder } from '../../tools/recorder/jvm.ts'
import { lessonOf, parseLesson } from '../../tools/recorder/listing.ts'
import { record } from '../../tools/recorder/recording.ts'
import { hasJava } from './java.ts'

const root = join(import.meta.dirname, '..', '..', '..', '..')
const folder = mkdtempSync(join(tmpdir(), 'lockstep-listings-'))
afterAll(() => rm(folder, { recursive: true, force: true }))
symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))

const timeout = 1_200_000
const lessons = experiments.map(({ id }) => lessonOf(id))

/** Each listing as the Chinese page has it. */
const listings = (
  await Promise.all(
    lessons.map(async (lesson) =>
      excerptsOf(lesson, await readRecording(lesson.id), 'zh').sources.map((source) => ({
        ...source,
        name: `${lesson.id}-${source.path.replace('/', '-')}`,
      })),
    ),
  )
).flat()

const joined = (lines: readonly { readonly text: string }[] = []) =>
  lines.map(({ text }) => `${text}\n`).join('')
const textOf = ({ parts }: SourceExcerpt) => joined(parts.flat())

/** The first listing with each set of commands. */
const oneOfEach = (all: typeof listings) =>
  all.filter(
    (one, i) => all.findIndex(({ commands }) => commands?.join() === one.commands?.join()) === i,
  )

/** Runs the commands of the page in a new folder, and returns what the last one prints. */
async function runAsShown(
  listing: (typeof listings)[number],
  text: string,
  libraries: readonly string[] = [],
) {
  const cwd = join(folder, `copy-${listing.name}`)
  mkdirSync(join(cwd, 'lib'), { recursive: true })
  for (const jar of libraries) symlinkSync(jar, join(cwd, 'lib', basename(jar)))
  writeFileSync(join(cwd, basename(listing.path)), text)
  let printed = ''
  for (const command of listing.commands ?? []) {
    printed = (await promisify(exec)(command, { cwd, timeout })).stdout
    // The repairs of Debian's Spring must come before its jars.
    if (command.startsWith('javac') && libraries.length > 0)
      symlinkSync(join(folder, 'classes', 'org'), join(cwd, 'org'))
  }
  return printed
}

describe.skipIf(!hasJava)('the Java listings', () => {
  const recordable = lessons.filter(({ program }) => canRecord(program))

  test('can all be recorded here, except for the two on MyBatis', () => {
    expect(lessons.length - recordable.length).toBeLessThanOrEqual(2)
  })

  test('print the same without the recorder, with each kind of command and with threads', {
    timeout,
  }, async () => {
    await compileRecorder(folder)
    const java = listings.filter(
      ({ path, libraries }) => path.endsWith('.java') && !libraries?.join().includes('mybatis'),
    )
    const threaded = java.filter((listing) => textOf(listing).includes('new Thread('))
    for (const listing of new Set([...oneOfEach(java), ...threaded])) {
      const text = textOf(listing).split('\n').map(forDebian).join('\n')
      const printed = await runAsShown(listing, text, listing.libraries?.length ? jars : [])
      expect.soft(printed, listing.name).toBe(joined(listing.output))
    }
  })

  test('are refused with a reason if they cannot be recorded faithfully', { timeout }, async () => {
    const lessonWith = (settings: string, ...statements: readonly string[]) => {
      const java = [
        'class Main {',
        '  public static void main(String[] args) throws Exception {',
        ...statements,
        '  }',
        '}',
      ]
      const blocks = {
        lesson: `opens: calls\n${settings}`,
        java: java.join('\n'),
        steps: 'only: end',
        ts: '0',
      }
      return parseLesson(
        'test',
        Object.entries(blocks)
          .map(([kind, body]) => `\`\`\`${kind}\n${body}\n\`\`\`\n`)
          .join(''),
      )
    }
    const refused = await record([
      lessonWith('', 'int n = "one";'),
      lessonWith('', 'throw new IllegalStateException("on purpose");'),
      lessonWith(
        '',
        'Thread other = new Thread(() -> System.out.println(1), "A");',
        'other.start();',
        'other.join();',
      ),
      lessonWith('', 'System.out.print("no line break");'),
      lessonWith('watch: Integer.valueOf'),
      lessonWith('skip: Nothing.here'),
    ])
    expect(refused.map(String)).toEqual(
      [
        'incompatible types',
        'on purpose',
        'has no turn',
        'line break',
        'never calls Integer.valueOf',
        'Nothing.here',
      ].map((reason) => expect.stringContaining(reason)),
    )
  })
})

describe('the TypeScript listings', () => {
  const typescript = listings.filter(({ path }) => path.endsWith('.mts'))

  test('pass the strict type checker, and print what the page shows', { timeout }, async () => {
    for (const listing of typescript) writeFileSync(join(folder, listing.name), textOf(listing))
    const compilerOptions = {
      strict: true,
      experimentalDecorators: true,
      target: 'es2023',
      lib: ['esnext'],
      module: 'nodenext',
      types: ['node'],
      skipLibCheck: true,
    }
    const files = typescript.map(({ name }) => name)
    writeFileSync(join(folder, 'strict.json'), JSON.stringify({ compilerOptions, files }))
    const run = (program: string, ...parameters: readonly string[]) =>
      promisify(execFile)(program, parameters, { cwd: folder, timeout })
    // The compiler reports on its standard output.
    const compiled = await run(
      join(root, 'node_modules', '.bin', 'tsc'),
      '-p',
      'strict.json',
    ).catch((error) => error)
    expect(compiled.stdout).toBe('')
    const steps = files.map(
      (name) => `console.log('\\f${name}'); await import('./${name.replace(/ts$/, 'js')}')`,
    )
    writeFileSync(join(folder, 'runner.mjs'), steps.join('\n'))
    const { stdout } = await run(process.execPath, 'runner.mjs')
    expect(stdout.split('\f').slice(1)).toEqual(
      typescript.map(({ name, output }) => `${name}\n${joined(output)}`),
    )
  })

  test('run with each kind of command', { timeout }, async () => {
    for (const listing of oneOfEach(typescript))
      expect
        .soft(await runAsShown(listing, textOf(listing)), listing.name)
        .toBe(joined(listing.output))
  })
})
