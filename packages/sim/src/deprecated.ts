/** Names of earlier releases. Their tags say what to use instead. */
import type { InvariantViolation } from './lab/invariant-violation.ts'
import type { GeneratedSettings } from './lab/lab.ts'
import type {
  ClockSettings,
  DiskSettings,
  FaultProfile,
  GeneratedWork,
  NetworkSettings,
  ScriptedWork,
} from './scenario.ts'

/** @deprecated Use `InvariantViolation`. */
export type Broken = InvariantViolation

/** @deprecated Use `ClockSettings`. */
export type Clocks = ClockSettings

/** @deprecated Use `DiskSettings`. */
export type Disk = DiskSettings

/** @deprecated Use `GeneratedWork`. */
export type Drawn = GeneratedWork

export type {
  /** @deprecated Use `ResolvedScenario`. */
  ResolvedScenario as Full,
} from './scenario.ts'

/** @deprecated Use `NetworkSettings`. */
export type Net = NetworkSettings

/** @deprecated Use `FaultProfile`. */
export type Profile = FaultProfile

/** @deprecated Use `ScriptedWork`. */
export type Scripted<Op> = ScriptedWork<Op>

/** @deprecated Use `GeneratedSettings`. */
export type Settings<Config> = GeneratedSettings<Config>
