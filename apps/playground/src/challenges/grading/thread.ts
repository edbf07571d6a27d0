/** Grades one answer in a worker thread. Each empty message is a sign of life, and the last one is the report. */
import { parentPort, workerData } from 'node:worker_threads'
import { Program } from '../answer/program.ts'
import { loadChallenges } from '../load.ts'
import { grade } from './grade.ts'
import type { GradingRequest } from './in-thread.ts'

const { id, code, firstSeed, from } = workerData as GradingRequest
const challenge = (await loadChallenges(from)).find((one) => one.id === id)
if (challenge === undefined) throw new RangeError(`There is no challenge called '${id}'.`)

const program = new Program(code)
const showLife = (): void => parentPort?.postMessage(undefined)
process.on('unhandledRejection', (error) => program.rejected(error))
showLife()
// A blank lab's pictures may hold anything, so the report travels as JSON would.
const report = JSON.stringify(await grade(challenge, program, firstSeed, showLife))
parentPort?.postMessage(JSON.parse(report))
