/** Explains the mistakes in a `Main.java` that its own library cannot see. */
import { fullWidthHintFor } from '../answer/hints.ts'
import type { Note } from '../answer/program.ts'
import { firstMatch, ownLinesOf } from './code-lines.ts'

type Rules = readonly (readonly [say: string, pattern: RegExp])[]

/** Another thread's timing would decide whether a run notices these, so they are refused before it. */
const refused: Rules = [
  ['java-sleep', /\b(?:Thread|[A-Z]*SECONDS|MINUTES)\.sleep(?= *\()/],
  ['java-async', /\bCompletableFuture\.(?:supply|run)Async\b(?!.*Runnable::run)/],
  ['java-timeout', /(?<=\.)(?:orTimeout|completeOnTimeout|delayedExecutor)(?= *\()/],
  [
    'java-thread',
    /\bnew (?:java\.[\w.]+\.)?(?:Thread|\w*ThreadPoolExecutor|ForkJoinPool)(?= *\()|\bextends (?:Thread|TimerTask)\b|\bnew TimerTask\b|\bExecutors\.new\w+|\bForkJoinPool\.commonPool|\bThread\.(?:of\w+|startVirtualThread)|(?<=\.)parallelStream\(\)|(?<=\)\.)parallel\(\)/,
  ],
  ['java-exit', /\bSystem\.exit\b/],
]

/** These are harmless in a log, so they are blamed only once two runs have differed. */
const unseeded: Rules = [
  [
    'java-random',
    /\bMath\.random\(\)|\bnew (?:java\.util\.)?(?:Splittable)?Random\(\)|\b(?:ThreadLocalRandom|SecureRandom|UUID\.randomUUID)\b|\bCollections\.shuffle\([\w.]+\)/,
  ],
  [
    'java-clock',
    /\bSystem\.(?:currentTimeMillis|nanoTime)\(\)|\b[A-Z]\w*\.now\(\)|\bnew Date\(\)|\bClock\.system\w*/,
  ],
]

/** By javac's message, the line that it blames, and its further lines. */
const compileErrors: Rules = [
  ['java-compile-final', /^local variables referenced from/],
  ['java-compile-import', /^package \S+ does not exist\n *import /],
  [
    'java-compile-long',
    /lossy conversion from long|\b(?:int|long|Integer|Long) cannot be converted to (?:Long|Integer|int)\b/,
  ],
  [
    'java-compile-compose',
    /^(?:incompatible types|method then\w+ in).*\n.*\.then(?:Apply|Compose)\b/,
  ],
  [
    'java-compile-return',
    /^(?:lambda body is neither|(?:no suitable method|incompatible types).*\n.*\.on\()/,
  ],
]

function noteFor(lines: readonly string[], rules: Rules): Note | undefined {
  for (const [say, pattern] of rules) {
    const found = firstMatch(lines, pattern)
    if (found !== undefined) return { fact: { say, text: found.text }, line: found.line }
  }
  return undefined
}

/** The first use of threads or real waiting in the code. */
export function refusalOf(code: string): Note | undefined {
  return noteFor(ownLinesOf(code), refused)
}

/** A future that the code makes, if the code completes none. */
export function uncompletedNoteOf(code: string): Note | undefined {
  const lines = ownLinesOf(code)
  if (firstMatch(lines, /(?:\.|::)complete\b/) !== undefined) return undefined
  return noteFor(lines, [['java-uncompleted', /\bnew CompletableFuture\b/]])
}

/** Explains what `java` said when it ended before its first step. */
export function startNoteOf(code: string, said: string): Note | undefined {
  if (/Could not find or load main class|jdk\.compiler not in boot/.test(said)) {
    return { fact: { say: 'java-jdk' } }
  }
  const [, number, text] = /Main\.java:(\d+): error: (.*?);?$/m.exec(said) ?? []
  if (text === undefined) return undefined
  const [lines, line] = [ownLinesOf(code), Number(number)]
  const character = /^(?:illegal character|unclosed)/.test(text)
    ? characterNoteOf(lines)
    : undefined
  if (character !== undefined) return character
  const blamed = lines[line - 1] ?? ''
  const wait = /(?<=\.)(?:get|await|take|acquire|join)(?= *\()|\bwait(?= *\()/.exec(blamed)?.[0]
  if (wait !== undefined && /^unreported exception (?:Interrupted|Execution)/.test(text)) {
    return { fact: { say: 'java-blocks', text: `${wait}()` }, line }
  }
  const details = said.split(`Main.java:${line}: error: `).at(-1)?.split(': error: ')[0] ?? ''
  const [say = 'java-compile'] =
    compileErrors.find(([, pattern]) => pattern.test(`${text}\n${blamed}\n${details}`)) ?? []
  return { fact: { say, text }, line }
}

function characterNoteOf(lines: readonly string[]): Note | undefined {
  const hint = fullWidthHintFor(lines)
  if (hint?.line !== undefined) return { fact: hint.fact, line: hint.line }
  const space = firstMatch(lines, /[^\S \t\f]|\u200b/)
  if (space === undefined) return undefined
  const code = `U+${space.text.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
  const message = { say: 'java-space', code, column: space.column }
  return { fact: { say: 'syntax', message }, line: space.line }
}

/** Rewords a note of the grader that speaks of the stepped protocol or of TypeScript, and finds its line. */
export function inJavaTerms(code: string, note: Note): Note {
  const { fact } = note
  const lines = ownLinesOf(code)
  switch (fact.say) {
    case 'not-repeated':
    case 'not-deterministic': {
      const unlogged = lines.map((line) => line.replace(/\bSystem\.(?:out|err)\.[^;]*/g, ''))
      return noteFor(unlogged, unseeded) ?? { fact: { say: 'java-not-repeated' } }
    }
    case 'step-failed':
      return { fact: { say: 'program-failed', text: fact['text'] ?? '' } }
    case 'wrong-type':
      return fact['result'] === 'null' ? { ...note, fact: { ...fact, say: 'java-no-reply' } } : note
    case 'threw':
      return simulatorNoteOf(code, note)
    default:
      return withStaticLine(lines, note)
  }
}

function simulatorNoteOf(code: string, note: Note): Note {
  const { message } = note.fact
  if (typeof message !== 'string') return note
  const [, known, to] = /^Messages go to one of (.*?), not to (.*)/.exec(message) ?? []
  if (known !== undefined) return { ...note, fact: { say: 'java-receiver', known, text: to ?? '' } }
  const text = /^No handler takes the message '(.*?)'\. /.exec(message)?.[1]
  if (text === undefined) return note
  const lines = ownLinesOf(code)
  const sender = code
    .split('\n')
    .findIndex((line, at) => lines[at]?.trim() && line.includes(`"${text}"`))
  const line = sender < 0 ? firstMatch(lines, /\bMain *\(/)?.line : sender + 1
  return { fact: { say: 'java-no-handler', text }, ...(line !== undefined && { line }) }
}

/** Reflection finds a static field, but not its line. */
function withStaticLine(lines: readonly string[], note: Note): Note {
  const { problem } = note.fact
  if (typeof problem !== 'object' || !('say' in problem) || problem.say !== 'java-static')
    return note
  const at = lines.findIndex((line) => {
    const words = line.split(/[^\p{L}\p{N}_$]+/u)
    return words.includes('static') && words.some((word) => word === problem['text'])
  })
  return { fact: problem, ...(at >= 0 && { line: at + 1 }) }
}
