import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type CodePlace, sequenceOf, type TracedExperiment, Tracer } from '@lockstep/patterns/lab'
import { withSlashes } from '../paths.ts'

const framesMax = 100
const tracer = 'packages/patterns/src/lab/tracer.ts'
const proxy = 'packages/patterns/src/structural/proxy.ts'

/** A line of a stack. Its file is a URL or an absolute path, and may have spaces and parentheses. */
const frame = /^ +at (?:async )?(?:.*? \()?((?:file:\/\/|\/|[A-Za-z]:[\\/]).*\.ts):(\d+):\d+\)?$/gm

/**
 * Runs an experiment, and returns the stack of each step's call. The innermost place comes first.
 *
 * The stack has the lines of the sources, because Node runs TypeScript without changing its lines.
 */
export async function stacksOf(
  root: string,
  { participants, run }: TracedExperiment,
): Promise<readonly (readonly CodePlace[])[]> {
  const names = Object.keys(participants)
  const stacks: (readonly CodePlace[])[] = []
  const before = Error.stackTraceLimit
  Error.stackTraceLimit = framesMax
  const trace = new Tracer(names, () => stacks.push(placesIn(new Error().stack ?? '', root)))
  try {
    await run(trace)
  } finally {
    Error.stackTraceLimit = before
  }
  const { steps, activations } = sequenceOf(names, trace.moments)
  const found: (readonly CodePlace[])[] = []
  let calls = 0
  for (const [row, step] of steps.entries()) {
    if (step.type === 'scene') found.push([])
    else if (step.type === 'call' || step.type === 'create') found.push(stacks[calls++] ?? [])
    else {
      const ended = activations.find(
        ({ participant, to }) => participant === step.callee && to === row,
      )
      found.push(found[ended?.from ?? row] ?? [])
    }
  }
  return found
}

/** The places of a stack, without those of the tracer and its stand-ins. */
function placesIn(stack: string, root: string): readonly CodePlace[] {
  const places = Array.from(stack.matchAll(frame), ([, file = '', line]): CodePlace => {
    const path = file.startsWith('file:') ? fileURLToPath(file) : file
    return { path: withSlashes(relative(root, path)), line: Number(line) }
  })
  return places.filter(({ path }, i) => {
    // A stand-in is a proxy, which calls the tracer and is called by it.
    const isStandIn =
      path === proxy && (places[i - 1]?.path === tracer || places[i + 1]?.path === tracer)
    return path !== tracer && !isStandIn
  })
}
