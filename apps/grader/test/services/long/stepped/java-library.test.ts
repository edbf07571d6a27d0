/** The errors of Java's library. Each mistake is a handler of a single Main, which is stepped by hand. */
import { execFile, spawn } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { findProgram, isAvailable, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { javaSource } from '../../../../src/java/source.ts'
import { sayNote } from '../../../../src/sentences.ts'
import { failureOf } from '../../../../src/stepped/failure.ts'
import { type Effect, readEffect } from '../../../../src/stepped/protocol.ts'

const hasJava = isAvailable(
  'java',
  findProgram('javac') !== undefined,
  'Install a JDK, 25 or later.',
)
const directory = await temporaryDirectory('lockstep-java-library-')
afterAll(() => directory.remove())

/** The line to blame is the handler's last. */
type Mistake = readonly [handler: string, said: RegExp, body?: unknown]

const mistakes: readonly Mistake[] = [
  ['() -> self.sleep(1)\n.thenApply(slept -> self.sync())', /thenCompose instead of thenApply/],
  ['() -> CompletableFuture.completedFuture(self.sync())', /thenCompose instead of thenApply/],
  ['() ->\nself.sync().join()', /^join\(\) blocks.*thenCompose/],
  [
    '() -> { try { return self.sync().get(); } catch (Exception e) { return 1; } }',
    /^get\(\) blocks/,
  ],
  [
    '() -> { try { return self.sync().get(1, TimeUnit.DAYS); } catch (Exception e) { return 1; } }',
    /^get\(\) blocks/,
  ],
  ['() -> self.sync().thenApplyAsync(synced -> 1)', /without Async/],
  ['() -> self.sync().orTimeout(1, TimeUnit.DAYS)', /^orTimeout uses the real clock/],
  ['() -> { self.notifyAll(); return 1; }', /wait and notify need other threads/],
  ['() -> new Pojo()', /^Pojo cannot be sent or stored\. Use a record/],
  ['Pojo.class, body -> 1', /^Pojo cannot be sent/, { count: 1 }],
  ['() -> self.sync().thenApply(synced -> new int[0])', /^int\[\] cannot be sent/],
  ['() -> Optional.of(1)', /^Optional cannot be sent/],
  ['() -> Map.of(1, 2)', /must be strings, not Integer/],
  ['() -> 1L << 60', /smaller than 2\^53/],
  ['() -> 0.0 / 0', /^The number NaN/],
  [
    'Count.class, body -> 1',
    /^3000000000 does not fit into an int \(Count\.count\)/,
    { count: 3e9 },
  ],
  ['Count.class, body -> 1', /^null arrived where a primitive int .*Count\.count/, { count: null }],
  ['Count.class, body -> 1', /^The field Count\.count is not in .*\{seq=1\}/, { seq: 1 }],
  [
    'Count.class, body -> 1',
    /^"a" arrived, which cannot be read as int Count\.count/,
    { count: 'a' },
  ],
  ['String.class, body -> 1', /^\{value=a\} arrived.*needs a record/, { value: 'a' }],
  ['Map.class, body -> (int) body.get("count")', /an integer arrives as a Long/, { count: 1 }],
  ['() ->\nself.call("n1", "A", 1, int.class, 9)', /null after its timeout/],
  ['() -> self.quorum("A", 1, Void.class, 2)', /^A quorum has 1 to 1 nodes, not 2/],
  ['() -> self.durable("all", new ArrayList<String>())', /"all" must tell its type/],
  ['() -> unset.size()', /^NullPointerException.*"this\.unset" is null\. Give the field a value/],
  ['() -> self.ask(null, "A", null, Void.class)', /The argument 'to' is null/],
  ['() -> self.peers.add("n2")', /Change a copy/],
  [
    '() -> { var all = new ArrayList<>(List.of(1)); for (int one : all) all.add(2); return 1; }',
    /Loop over a copy/,
  ],
  [
    '() -> { self.sleep(1).thenRun(() ->\nList.of().get(0)); return 1; }',
    /IndexOutOfBounds.*nothing caught it/,
  ],
  ['() -> { self.every(1, () -> Integer.parseInt("a")); return 1; }', /^NumberFormatException/],
  ['() -> { Supplier<?>[] f = {null}; f[0] = () -> f[0].get(); return f[0].get(); }', /recursion/],
]

/** These leave the JVM's main thread stuck. */
const hangs: readonly Mistake[] = [
  ['() -> new CompletableFuture<>().join()', /^CompletableFuture\.join\(\) blocks/],
  [
    '() -> { try {\nnew CountDownLatch(1).await(); } catch (Exception e) {} return 1; }',
    /^CountDownLatch\.await\(\) blocks/,
  ],
  [
    '() -> { synchronized (this) { try { wait(); } catch (Exception e) {} } return 1; }',
    /^Object\.wait\(\) blocks/,
  ],
  ['() -> { while (true) System.out.println(1); }', /^This step does not end/],
]

const logging = `() -> { System.out.println("一"); System.err.print("two"); return self.sync().thenApply(synced -> self.sync()).thenApply(inner -> 1); }`
const handlers = [...[...mistakes, ...hangs].map(([handler]) => handler), logging]
const source = await javaSource(`
  static class Pojo { int count; }
  record Count(int count) {}
  List<String> unset;
  Main(Node self) {
${handlers.map((handler, at) => `    self.on("M${at}", ${handler});`).join('\n')}
  }`)

function lineOf(at: number): number {
  const before = source.slice(0, source.indexOf(`"M${at}"`))
  return `${before}${handlers[at]}`.split('\n').length
}

/** Starts a JVM. The result delivers one message to a new node, finishes what it waits for, and returns all effects. */
function startJvm(): (at: number, body?: unknown) => Promise<readonly Effect[]> {
  const args = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', directory.path, 'Main']
  const child = spawn('java', args, { stdio: ['pipe', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  return async (at, body = null) => {
    const effects: Effect[] = []
    const inputs: object[] = [
      { event: 'start', nodes: ['n1'], disk: {}, seed: 1 },
      { event: 'message', id: 1, from: 'c1', type: `M${at}`, body },
    ]
    for (const input of inputs) {
      child.stdin.write(`${JSON.stringify({ node: 'n1', ...input })}\n`)
      for (let next = await lines.next(); next.value !== ''; next = await lines.next()) {
        const effect = readEffect(String(next.value))
        if (typeof effect === 'string') throw new Error(`${next.value}: ${effect}`)
        effects.push(effect)
        if ('id' in effect && effect.do !== 'reply') inputs.push({ event: 'done', id: effect.id })
      }
      if (effects.at(-1)?.do === 'fail') break
    }
    return effects
  }
}

function expectNamed(effects: readonly Effect[], at: number, said: RegExp): void {
  const last = effects.at(-1)
  const { fact, line } =
    last?.do === 'fail' ? failureOf('n1', last) : { fact: { say: 'none' }, line: 0 }
  const [en, zh] = [sayNote(fact, 'en'), sayNote(fact, 'zh')]
  expect.soft([en, line], handlers[at]).toEqual([expect.stringMatching(said), lineOf(at)])
  expect.soft(en).toContain(`(on n1, in the handler of M${at})`)
  expect.soft(zh).toMatch(/请|省略/)
}

describe.runIf(hasJava)("Java's library", () => {
  beforeAll(async () => {
    const file = join(directory.path, 'Main.java')
    await writeFile(file, source)
    await promisify(execFile)('javac', ['-J-XX:TieredStopAtLevel=1', '-encoding', 'UTF-8', file])
  })

  test('gives each mistake its line, its handler and a remedy', async () => {
    const deliver = startJvm()
    for (const [at, [, said, body]] of mistakes.entries())
      expectNamed(await deliver(at, body), at, said)
  })

  test.for(hangs)('reports the stuck step of %s, also to later inputs', async (hang) => {
    const [deliver, at] = [startJvm(), mistakes.length + hangs.indexOf(hang)]
    expectNamed(await deliver(at), at, hang[1])
    expectNamed(await deliver(0), at, hang[1])
  })

  test('logs within the step, and warns of a future that nothing waits for', async () => {
    const at = handlers.indexOf(logging)
    const effects = await startJvm()(at)
    expect(effects.flatMap((effect) => (effect.do === 'log' ? [effect.text] : []))).toEqual([
      '一',
      'two',
      expect.stringMatching(`^Line ${lineOf(at)}: .*thenCompose$`),
    ])
    expect(effects).toContainEqual({ do: 'reply', id: 1, value: 1 })
  })
})
