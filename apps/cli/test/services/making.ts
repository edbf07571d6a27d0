/** A process that makes ids until it is killed. Its mark is in a file, and the test sets its clock. */
import { once } from 'node:events'
import { Snowflake, systemClock } from '@lockstep/idgen'
import { replacedRules, snowflakeFlaws } from '@lockstep/idgen/lab'
import { FileMark } from '@lockstep/idgen/node'

/** The options of the process. It answers with arrays of ids. */
export interface Life {
  readonly markFile: string
  /** The time of the wall clock at the start. */
  readonly clockMs: number
  /** The rule that the process breaks. */
  readonly flaw?: string
}

const [{ markFile, clockMs, flaw }] = (await once(process, 'message')) as [Life]
let aheadMs = clockMs - Date.now()
const snowflake = await Snowflake.open({
  worker: 1,
  mark: new FileMark(markFile),
  markAheadMs: 400,
  clock: { ...systemClock, wall: () => Date.now() + aheadMs },
  [replacedRules]: snowflakeFlaws.find(({ name }) => name === flaw)?.breaks ?? {},
})
// Opening takes as long as the disk does, and the ids must begin at that time.
aheadMs = clockMs - Date.now()
for (;;) {
  const ids = new BigUint64Array(1000)
  await snowflake.nextInto(ids)
  await new Promise((sent) => process.send?.(ids, sent))
}
