import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { inDirectory, startServer } from '@lockstep/servers'

interface SpeedOptions {
  readonly lab: string
  readonly runs: number
  readonly rounds: number
}

const command = fileURLToPath(import.meta.resolve('@lockstep/cli/bin/lockstep.js'))
const run = promisify(execFile)

/** Runs a search with one thread, always on the same core. */
function onOneCore(...args: readonly string[]) {
  const [, core = '0'] =
    /Cpus_allowed_list:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8')) ?? []
  return run('taskset', ['-c', core, process.execPath, command, ...args, '--workers', '1'])
}

/**
 * Steps per second of `lockstep swarm`, and of one worker of a campaign over Redis. Both times begin before
 * the thread starts. That of the worker ends when the coordinator prints the results. The best round counts.
 */
export async function benchWorkerSpeed(options: SpeedOptions): Promise<readonly object[]> {
  const search = [options.lab, '--runs', String(options.runs), '--json']
  const variants = {
    swarm: () => swarmSpeed(search),
    'worker, the same runs': () => workerSpeed([...search, '--plain']),
    'worker, guided': () => workerSpeed(search),
  }
  const best = new Map<string, number>()
  for (let round = 0; round < options.rounds; round++) {
    for (const [name, measure] of Object.entries(variants)) {
      best.set(name, Math.max(best.get(name) ?? 0, await measure()))
    }
  }
  return Array.from(best, ([name, speed]) => ({
    name,
    stepsPerSecond: Math.round(speed),
    ratio: Math.round((100 * speed) / (best.get('swarm') ?? speed)) / 100,
  }))
}

async function swarmSpeed(search: readonly string[]): Promise<number> {
  const { stdout } = await onOneCore('swarm', ...search)
  return (JSON.parse(stdout) as { speed: { stepsPerSecond: number } }).speed.stepsPerSecond
}

async function workerSpeed(search: readonly string[]): Promise<number> {
  const redis = await startServer('redis', { settings: { appendonly: 'no' } })
  const worker = onOneCore('campaign', 'work', '--redis', redis.url)
  const times = { began: 0, ended: 0 }
  worker.child.stdout?.on('data', (text: string) => {
    if (text.includes('Working on')) times.began = performance.now()
  })
  try {
    return await inDirectory(async (results) => {
      const locationFlags = ['--redis', redis.url, '--results', results]
      const coordinator = run(process.execPath, [
        command,
        'campaign',
        'start',
        ...search,
        ...locationFlags,
      ])
      coordinator.child.stdout?.once('data', () => (times.ended = performance.now()))
      const [{ stdout }] = await Promise.all([coordinator, worker]).finally(() =>
        coordinator.child.kill(),
      )
      return (1000 * (JSON.parse(stdout) as { steps: number }).steps) / (times.ended - times.began)
    })
  } finally {
    worker.child.kill()
    await redis.stop()
  }
}
