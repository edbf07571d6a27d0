/** One thread of a `SwarmPool`. It replies to each task with one response, which notes may precede. */
import { parentPort, workerData } from 'node:worker_threads'
import { reloadLab } from '@lockstep/playground/load-lab'
import { unreachable } from '@lockstep/process'
import { Hash, type Lab, run, shrink } from '@lockstep/sim'
import { labCodeOf } from './campaign/lab-code.ts'
import { performRun } from './single-runs.ts'
import { ThreadProgress } from './swarm-progress.ts'
import { inlineExecutor } from './swarm-task.ts'
import type { ThreadData, ThreadMessage, ThreadTask } from './swarm-thread.ts'

const port = parentPort
if (port === null) throw new Error('this file is a worker of the swarm')
const { source, scenario, code, buffer } = workerData as ThreadData
const progress = new ThreadProgress(buffer)
progress.recordThreadId()
const lab = await reloadLab(source)
const hasOtherCode = code !== undefined && labCodeOf(source).hash !== code

const post = (message: ThreadMessage): void => port.postMessage(message)
const note = (value: unknown): void => post({ type: 'note', value })
const onRun = (seed: number): void => progress.beginRun(seed)

/** The seed alone does not replay a guided run, so its scenario is recorded before it starts. */
const recordingLab: Lab = {
  ...lab,
  processes(resolved) {
    progress.recordScenario(resolved)
    return lab.processes(resolved)
  },
}

/** A hash of a few runs. It shows differences that are not in the code, such as in a file that the lab reads. */
async function fingerprint(): Promise<string> {
  const hash = new Hash()
  for (const seed of [0, 1, 2]) {
    onRun(seed)
    const one = await run(lab, { ...scenario, seed }, { keeping: { rows: 'none', hash: 'data' } })
    hash.text(`${one.traceHash} ${one.verdict.is}`)
  }
  return hash.digest()
}

function minimize(seed: number): Promise<unknown> {
  const onCandidate = (runs: number): void => {
    onRun(seed)
    note(runs)
  }
  onRun(seed)
  return shrink(lab, { ...scenario, seed }, { onRun: onCandidate })
}

async function responseTo(task: ThreadTask): Promise<unknown> {
  switch (task.type) {
    case 'range':
      return inlineExecutor(task.guided ? recordingLab : lab, scenario, onRun).range(task, note)
    case 'shrink':
      return inlineExecutor(lab, scenario, onRun).shrink(task)
    case 'minimize':
      return minimize(task.seed)
    case 'trial':
    case 'throughput':
    case 'figures':
      onRun(task.scenario.seed)
      return performRun(lab, task)
    case 'fingerprint':
      return fingerprint()
    case 'code':
      return labCodeOf(source)
    default:
      return unreachable(task)
  }
}

// A run that throws ends the thread, which the pool detects.
port.on('message', (task: ThreadTask) => {
  if (hasOtherCode) post({ type: 'other-code' })
  else void responseTo(task).then((value) => post({ type: 'response', value }))
})
