export { assert } from './assert.ts'
export { bundled, isBundle } from './bundle.ts'
export type { Context, Milliseconds, NodeId } from './context.ts'
export { type Fact, factOf, type FactValue, withFact, worded, type WordedFact } from './fact.ts'
export { type Fault, linkSilenceMs, type SimulatedFault, type TimedFault } from './fault.ts'
export type { History, HistoryEvent, Recorder } from './history.ts'
export type { Clock, Port, Random, Reply } from './ports.ts'
export type { InterruptibleClock, SleepOptions } from './interruptible-clock.ts'
export { type Message, messageLevelsMax } from './message.ts'
export type { Build, Process, RecoveredState } from './process.ts'
export { ProcessPort } from './process-port.ts'
export type { Shapes } from './shapes.ts'
export {
  type DropReason,
  dropReasons,
  type TraceEvent,
  type TraceKind,
  traceKinds,
} from './trace.ts'
export { type Randomness, systemRandomness } from './randomness.ts'
export { Refusal } from './refusal.ts'
export {
  type AbortSignal,
  Cancellation,
  orAborted,
  type Signal,
  throwIfAborted,
  unlessAborted,
} from './signal.ts'
export { setAlarm, systemClock } from './system-clock.ts'
export { unreachable } from './unreachable.ts'
export type { Verdict } from './verdict.ts'
export { type Saved, type Timed } from './deprecated.ts'
