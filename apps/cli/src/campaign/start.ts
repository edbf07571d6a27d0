import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { emptySwarm, encodeLink, type Lab } from '@lockstep/sim'
import { chosenSwarm, type SwarmChoices } from '../swarm-options.ts'
import { type Subject, SwarmPool } from '../swarm-pool.ts'
import { note } from '../terminal/output.ts'
import { progressBar } from '../terminal/progress-bar.ts'
import { exit, UsageError } from '../terminal/usage.ts'
import { Coordinator } from './coordinator.ts'
import { type Campaign, fingerprintOf, type Plan } from './records.ts'
import { type Results, withResults } from './results.ts'
import { isAsExpected, printStatus } from './status.ts'

export interface StartOptions extends SwarmChoices {
  readonly name: string
  readonly results: string
  readonly redis?: string
  readonly range?: number
  readonly plain?: boolean
  readonly replace?: boolean
}

const saveEveryMs = 1000

/** Starts a campaign or goes on with it, and coordinates it to its end. */
export async function start(source: string, options: StartOptions): Promise<void> {
  const { lab, scenario } = await chosenSwarm(source, options)
  const { runs, redis, flaw: flaws = [] } = options
  const plan: Plan = {
    lab: lab.name,
    flaws: [...flaws],
    link: encodeLink(scenario),
    fingerprint: await fingerprintOf(lab, scenario),
    firstSeed: options.seed,
    runs,
    rangeRuns: options.range ?? Math.min(1000, Math.ceil(runs / 16)),
    guided: options.plain !== true,
  }
  const ended = await withResults(options.results, async (results) => {
    const saved = options.replace === true ? undefined : await results.load(options.name)
    const campaign =
      saved === undefined ? newCampaign(options.name, lab, plan) : resumed(saved, plan)
    return redis === undefined
      ? onThisMachine(campaign, results, { source, scenario }, options.workers)
      : onWorkers(campaign, results, redis, options.replace === true)
  })
  printStatus(ended, options)
  process.exitCode ??= isAsExpected(ended, flaws) ? exit.expected : exit.unexpected
}

/** A campaign before its first run. */
export function newCampaign(name: string, lab: Lab, plan: Plan): Campaign {
  const report = { ...emptySwarm, marks: Object.fromEntries(lab.marks.map((mark) => [mark, 0])) }
  const times = { elapsedMs: 0, savedAt: 0 }
  return { v: 1, name, id: randomUUID(), plan, state: 'running', ...times, report, failures: [] }
}

function resumed(saved: Campaign, plan: Plan): Campaign {
  const { name, state, report } = saved
  if (state === 'done' || !isDeepStrictEqual(saved.plan, plan)) {
    const reason = state === 'done' ? 'is done' : 'began with other options or other code'
    throw new UsageError(
      `The campaign '${name}' ${reason}. Choose another --name, or drop its results with --replace.`,
    )
  }
  note(`The campaign '${name}' resumes after ${report.runs} runs.`)
  return saved
}

async function onThisMachine(
  campaign: Campaign,
  results: Results,
  subject: Subject,
  threads: number,
): Promise<Campaign> {
  const pool = new SwarmPool(subject, threads)
  try {
    return await coordinate(new Coordinator(campaign, pool), results, () => [interruption()])
  } finally {
    await pool.close()
  }
}

async function onWorkers(
  campaign: Campaign,
  results: Results,
  url: string,
  replaces: boolean,
): Promise<Campaign> {
  const { NoticeBoard, unlessAway } = await import('./board.ts')
  const { QueueCrew } = await import('./queue-crew.ts')
  const { name, id, plan } = campaign
  return NoticeBoard.use(url, name, async (board) => {
    const posted = await board.read()
    if (posted !== undefined && posted.id !== id && !posted.hasEnded) {
      if (!replaces) {
        throw new UsageError(
          `This Redis has another campaign called '${name}'. Choose another --name, or end it with --replace.`,
        )
      }
      await board.end(posted)
    }
    const notice = { id, plan, hasEnded: false }
    const crew = new QueueCrew(board, notice)
    const ending = new AbortController()
    let serving = Promise.resolve()
    let isInterrupted = false
    note(`Start workers with: lockstep campaign work [lab] --name ${name} --redis URL`)
    try {
      return await coordinate(new Coordinator(campaign, crew), results, () => {
        serving = board.post(notice).then(() => crew.serve(ending.signal))
        return [serving, interruption().finally(() => (isInterrupted = true))]
      })
    } finally {
      ending.abort()
      // After a signal the workers stay, for the coordinator that comes next.
      if (!isInterrupted) await unlessAway(serving.then(() => board.end(notice)))
    }
  })
}

async function interruption(): Promise<void> {
  process.exitCode = exitCodeOfSignal(await endingSignal())
}

/**
 * Runs a campaign, and saves it now and then. `begin` is called once the campaign is saved. It returns the
 * events that stop the campaign early.
 */
async function coordinate(
  coordinator: Coordinator,
  results: Results,
  begin: () => readonly Promise<void>[],
): Promise<Campaign> {
  const { name, plan, elapsedMs: before } = coordinator.campaign
  const began = performance.now()
  const save = async (state: Campaign['state']): Promise<Campaign> => {
    const elapsedMs = before + Math.round(performance.now() - began)
    const campaign = { ...coordinator.campaign, state, elapsedMs, savedAt: Date.now() }
    await results.save(campaign)
    return campaign
  }
  await results.setStop(name, false)
  await save('running')
  const bar = progressBar('runs', plan.runs)
  const ending = new AbortController()
  const saving = repeat(ending.signal, async () => {
    bar.update((await save('running')).report.runs)
    return results.isStopWanted(name)
  })
  const done = coordinator.run().then(() => 'done' as const)
  const stopped = Promise.race([saving, ...begin()]).then(() => 'stopped' as const)
  const [end] = await Promise.allSettled([Promise.race([done, stopped])])
  ending.abort()
  await saving
  bar.stop()
  if (end.status === 'fulfilled') return save(end.value)
  await save('failed')
  throw end.reason
}

/** Saves until `save` returns true or the signal comes. A database that is away ends no campaign. */
async function repeat(signal: AbortSignal, save: () => Promise<boolean>): Promise<void> {
  while (await sleep(saveEveryMs, true, { signal }).catch(() => false)) {
    try {
      if (await save()) return
    } catch (error) {
      note(`The results were not saved (${String(error)}). Trying again.`)
    }
  }
}
