import type { RaceFile } from '@lockstep/race'
import { classOf, type Design, type Situation } from './designs.ts'

const faults: Readonly<Partial<Record<Situation, Pick<RaceFile, 'faults' | 'pauseMs'>>>> = {
  // `expire` stands for a pause that outlasts the lock, so a real one can be short.
  pause: { faults: ['expire', 'pause'], pauseMs: 100 },
  crash: { faults: ['crash'] },
  partition: { faults: ['disconnect', 'lost-reply'] },
}

/** The race file that puts a design into a situation. `rules.sql` defines what is correct. */
export function raceFileOf(design: Design, situation: Situation): RaceFile {
  const items = situation === 'double-click' ? 2 : 1
  const isQueued = design.redis === 'broker' || design.redis === 'stream'
  const requests = [
    ...buyersOf(situation, isQueued).map((buyer) => `POST /buy/${buyer}`),
    ...(isQueued ? ['POST /jobs'] : []),
    ...(situation === 'redis' ? [`POST /restart-redis/${items}`] : []),
  ]
  const stream = design.redis === 'broker' ? 'broker' : 'queue'
  return {
    start: `java -cp "lib/*" Start.java ${classOf(design)}`,
    schema: [
      'schema.sql',
      ...(design.hasUniqueKey ? ['unique-key.sql'] : []),
      ...(items === 2 ? ['two-items.sql'] : []),
      'rules.sql',
    ],
    ...(isQueued && { keys: [`SET counter ${items}`, `XGROUP CREATE ${stream} shop 0 MKSTREAM`] }),
    requests,
    after: [...(design.redis === 'lock' ? ['POST /expire-lock'] : []), 'POST /audit'],
    invariant: 'select holds from rules',
    ...faults[situation],
    // With a third request and a second deviation, a search that finds nothing takes minutes.
    bound: requests.length > 2 && situation !== 'nothing' ? 1 : 2,
    timeLimitMs: 1_800_000,
  }
}

/** Buyer 3 has no money. Where no consumer needs the third request, a rival gets it. */
function buyersOf(situation: Situation, isQueued: boolean): readonly number[] {
  const rival = isQueued ? [] : [2]
  if (situation === 'double-click') return [1, 1, ...rival]
  return situation === 'payment' ? [3, 1, ...rival] : [1, 2]
}
