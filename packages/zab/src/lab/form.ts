import type { Form, SettingDeclaration } from '@lockstep/sim'
import { drawKeyOperation, keyLoadMix, keyLoadSettings } from '@lockstep/sim/internal'
import { zabDefaults } from '../core/config.ts'
import type { LabOp, LabValue, ZabLabConfig } from './work.ts'

/**
 * Lessons show the paper's broadcast, but figures should be those of the library. Clients wait as long as Raft's,
 * so that the two can be compared.
 */
export const blankConfig: Partial<ZabLabConfig> = {
  commitsEarly: zabDefaults.commitsEarly,
  resendMs: zabDefaults.resendMs,
  attemptTimeoutMs: 400,
}

/** The settings that the form offers first for any ensemble. */
export const ensembleSettings: readonly SettingDeclaration[] = [
  {
    name: 'observers',
    label: 'Observers among them',
    isServers: true,
    values: [0, 1, 2],
    maxOf: (nodes) => nodes - 1,
  },
  { name: 'syncLimitMs', label: 'Sync limit', values: [60, 80, 100, 150, 200, 300, 500] },
  { name: 'tickMs', label: 'Tick' },
  ...keyLoadSettings,
]

/** The new experiment of ZAB. */
export const form: Form<ZabLabConfig, LabOp, LabValue> = {
  name: 'ZAB',
  note: 'In ZAB a get goes through the broadcast, so it costs as much as a write.',
  blank: { config: blankConfig },
  settings: ensembleSettings,
  load: { mix: keyLoadMix, operation: drawKeyOperation },
  leaderMark: 'became leader',
  peers: ['raft', 'zk'],
}
