import type { Draw, FaultProfile, GeneratedSettings, GeneratedWork } from '@lockstep/sim'
import { defaultFaultWeights } from '@lockstep/sim/internal'
import type { ZabLabConfig } from './work.ts'

/** The default workload of both labs. */
export const work: GeneratedWork = {
  clients: 3,
  operations: 60,
  thinkMs: 40,
  timeoutMs: 2000,
  unusualShare: 0.3,
}

/** The faults that `docs/reference/zab.md` guarantees to tolerate. Swapped disks and forged messages are not among them. */
export const faults: FaultProfile = {
  everyMs: 150,
  kinds: { ...defaultFaultWeights, throttle: 1, 'lose-disk': 1, 'crash-in-snapshot': 1 },
  clientShare: 0.15,
  encodedShare: 0.25,
  settings: true,
}

/**
 * Draws settings that are harsh, but under which an ensemble still works.
 *
 * - Slow disks that lose all unsynced writes find a server that acknowledges something before its sync.
 * - Few transactions between snapshots, and few in the history, bring lagging followers to every kind of
 *   synchronization.
 * - A short log in bytes makes servers write their commit index, and apply it when they restart.
 * - A low counter limit forces new epochs. That takes four syncs in a row, so a slow disk gets a higher
 *   limit. Otherwise, the ensemble could not commit as fast as its clients ask.
 * - Small batches and few packets in flight stretch the synchronization, so that faults hit it.
 */
export function settings(draw: Draw): GeneratedSettings<ZabLabConfig> {
  const delaySpreadMs = Math.round(2 + 30 * draw('delay') ** 2)
  const isSlow = draw('slow disk') < 0.6
  const syncSpreadMs = isSlow ? Math.round(80 * draw('sync')) : 5
  const counterMin = 5 + Math.floor(syncSpreadMs / 16)
  return {
    config: {
      observers: draw('observer') < 0.15 ? 1 : 0,
      batchTxns: draw('batch') < 0.6 ? 1 : 64,
      commitsEarly: draw('commits early') < 0.5,
      inFlightMax: draw('in flight') < 0.4 ? 4 : 64,
      ...(draw('snapshots') < 0.6
        ? {
            snapshotTxns: 1 + Math.floor(10 * draw('snapshot')),
            keepTxns: Math.floor(6 * draw('keep')),
            ...(draw('forgets') < 0.3 && { forgetTxns: 1 }),
          }
        : {}),
      ...(draw('short log') < 0.25 && { snapshotBytes: 1500 }),
      ...(draw('short epochs') < 0.2
        ? { counterMax: counterMin + Math.floor(20 * draw('counter')) }
        : {}),
      ...(draw('few requests') < 0.1 ? { pendingMax: 2 } : {}),
      ...(draw('few bytes') < 0.1 ? { pendingBytesMax: 200, inFlightBytesMax: 100 } : {}),
      ...(draw('small turns') < 0.3 ? { applyTxns: 1 } : {}),
    },
    net: {
      delaySpreadMs,
      tailShare: 0.15 * draw('tail') ** 2,
      loss: draw('loss') < 0.5 ? 0 : 0.2 * draw('loss share'),
      duplicate: draw('duplicate') < 0.5 ? 0 : 0.2 * draw('duplicate share'),
      hangUps: draw('hang-ups') < 0.5,
    },
    disk: {
      syncMinMs: isSlow ? 5 : 1,
      syncSpreadMs,
      loseAll: draw('lose all') < 0.5 ? 1 : 0.3,
    },
  }
}
