import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { isAvailable } from '@lockstep/servers'
import type { SourceExcerpt } from '@lockstep/patterns/lab'
import { afterAll, describe, expect, test } from 'vitest'
import { experiments } from '../../src/explanations/experiments.ts'
import { explanationsOf } from '../../src/explanations/explanation.ts'

const root = join(import.meta.dirname, '..', '..', '..', '..')
const folder = mkdtempSync(join(tmpdir(), 'lockstep-listings-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const spring = 'core beans context aop expression jdbc transaction web web.servlet test'.split(' ')
const others = `cglib asm-all aopalliance aspectjweaver commons-logging h2 servlet-api
  geronimo-annotation-1.3-spec`.split(/\s+/)
const jars = [...spring.map((name) => `spring3-${name}`), ...others].map(
  (name) => `/usr/share/java/${name}.jar`,
)
const hasJava = isAvailable(
  'spring',
  ['/usr/bin/javac', ...jars].every((path) => existsSync(path)),
  'CONTRIBUTING.md names the Debian packages of the listings.',
)

/** A listing as the page has it. Its name is that of a Java package. */
interface Program {
  readonly name: string
  readonly text: string
  readonly output: string
}

function programOf(id: string, { parts, output = [] }: SourceExcerpt): Program {
  const joined = (lines: readonly { readonly text: string }[]): string =>
    lines.map(({ text }) => `${text}\n`).join('')
  return { name: id.replaceAll('-', '_'), text: joined(parts.flat()), output: joined(output) }
}

const [java, typescript]: [Program[], Program[]] = [[], []]
for (const experiment of experiments) {
  const { zh } = await explanationsOf(root, experiment)
  for (const source of zh.sources)
    (source.path.endsWith('.java') ? java : typescript).push(programOf(experiment.id, source))
}

function write(path: string, text: string): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text)
  return path
}

async function run(program: string, parameters: readonly string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, parameters, { cwd: folder, timeout: 110_000 }))
      .stdout
  } catch (cause) {
    // The TypeScript compiler reports on its standard output.
    const { stdout = '' } = cause as { readonly stdout?: string }
    throw new Error(`${String(cause)}\n${stdout}`, { cause })
  }
}

/** The runners print a form feed and its name before each program. */
function expectOutputs(printed: string, programs: readonly Program[]): void {
  expect(printed.split('\f').slice(1)).toEqual(
    programs.map(({ name, output }) => `${name}\n${output}`),
  )
}

const javaRunner = `class Runner {
  public static void main(String[] names) throws Exception {
    for (String name : names) {
      System.out.println("\\f" + name);
      var main = Class.forName(name + ".Main").getMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) new String[0]);
      // Two listings use the embedded database with the default name.
      java.sql.DriverManager.getConnection("jdbc:h2:mem:testdb", "sa", "").createStatement().execute("SHUTDOWN");
    }
  }
}`

/**
 * Debian builds Spring 4.3 with a newer CGLIB than Spring's own. It asks for an ASM that is not there, and wraps
 * constructors in a way that the JVM rejects. These classes replace the two that do so.
 */
const repairs = {
  AsmApi: `package org.springframework.cglib.core;
    final class AsmApi { static int value() { return org.springframework.asm.Opcodes.ASM6; } }`,
  UndeclaredThrowableStrategy: `package org.springframework.cglib.transform.impl;
    public class UndeclaredThrowableStrategy extends org.springframework.cglib.core.DefaultGeneratorStrategy {
      public UndeclaredThrowableStrategy(Class<?> wrapper) {}
    }`,
}

describe('the listings print what the page shows', () => {
  test.skipIf(!hasJava)('in Java, with Spring and CGLIB', async () => {
    // Debian has no MyBatis.
    const programs = java.filter(({ text }) => !text.includes('import org.apache.ibatis.'))
    expect(java.length - programs.length).toBe(2)
    const files = programs.map(({ name, text }) =>
      write(`${name}/Main.java`, `package ${name}; ${text}`),
    )
    for (const [name, text] of Object.entries({ Runner: javaRunner, ...repairs }))
      files.push(write(`${name}.java`, text))
    const path = ['-cp', ['classes', ...jars].join(delimiter)]
    const quick = '-XX:TieredStopAtLevel=1'
    const options = [`-J${quick}`, '-encoding', 'UTF-8', '-proc:none', '-d', 'classes']
    await run('/usr/bin/javac', [...options, ...path, ...files])
    const open = '--add-opens=java.base/java.lang=ALL-UNNAMED'
    const names = programs.map(({ name }) => name)
    expectOutputs(await run('/usr/bin/java', [quick, open, ...path, 'Runner', ...names]), programs)
  })

  test('in TypeScript, where they also pass the strict type checker', async () => {
    const files = typescript.map(({ name, text }) => write(`${name}.mts`, text))
    const compilerOptions = {
      strict: true,
      experimentalDecorators: true,
      target: 'es2023',
      lib: ['esnext'],
      module: 'nodenext',
      types: ['node'],
      skipLibCheck: true,
    }
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
    write('tsconfig.json', JSON.stringify({ compilerOptions, files }))
    await run(join(root, 'node_modules', '.bin', 'tsc'), ['-p', '.'])
    const steps = typescript.map(
      ({ name }) => `console.log('\\f${name}'); await import('./${name}.mjs')`,
    )
    expectOutputs(await run(process.execPath, [write('runner.mjs', steps.join('\n'))]), typescript)
  })
})
