/** One thread of a `SwarmPool`. It replies to each task with one message. */
import { parentPort, workerData } from 'node:worker_threads'
import { reloadLab } from '@lockstep/playground/load-lab'
import type { SwarmTarget } from './swarm-pool.ts'
import { inlineExecutor, perform, type Task } from './swarm-task.ts'

const port = parentPort
if (port === null) throw new Error('this file is a worker of the swarm')
const { source, scenario } = workerData as SwarmTarget
const executor = inlineExecutor(await reloadLab(source), scenario)

// A run that throws ends the thread, which the pool detects.
port.on('message', (task: Task) => {
  void perform(executor, task).then((response) => port.postMessage(response))
})
