import { fileURLToPath } from 'node:url'
import type { Playground } from '@lockstep/playground/browser'
import { build } from 'vite'
import { median } from '../rounds.ts'
import type { SwarmRequest } from './swarm-worker.ts'

/** Runs per second of Raft's swarm in a web worker. */
export interface SwarmRates {
  /** With the simulator's default scheduler, in which many yields share one message. */
  readonly batched: number
  readonly plain: number
}

const warmUps = 2
const rounds = 5

/** Runs the same seeds with both schedulers, in alternation. The median of the rounds counts. */
export async function measureSwarms(playground: Playground, runs: number): Promise<SwarmRates> {
  const code = await bundledWorker()
  const { page } = await playground.open('?session=worker')
  await page.goto('about:blank')
  await page.evaluate(
    `globalThis.worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(code)}])))`,
  )
  const rateOf = (request: SwarmRequest): Promise<number> =>
    page.evaluate(`new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => resolve(data)
      worker.onerror = ({ message }) => reject(new Error(message))
      worker.postMessage(${JSON.stringify(request)})
    })`)
  const batched: number[] = []
  const plain: number[] = []
  for (let round = 0; round < warmUps + rounds; round++) {
    const seeds = { firstSeed: 1 + round * runs, runs }
    batched.push(await rateOf({ ...seeds, isPlain: false }))
    plain.push(await rateOf({ ...seeds, isPlain: true }))
  }
  await page.close()
  return { batched: median(batched.slice(warmUps)), plain: median(plain.slice(warmUps)) }
}

async function bundledWorker(): Promise<string> {
  const entry = fileURLToPath(new URL('./swarm-worker.ts', import.meta.url))
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    resolve: { conditions: ['@lockstep/source', 'module', 'browser'] },
    build: { write: false, target: 'es2023', lib: { entry, name: 'swarms', formats: ['iife'] } },
  })
  return [built]
    .flat()
    .map((one) => ('output' in one ? one.output[0].code : ''))
    .join('')
}
