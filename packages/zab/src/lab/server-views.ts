import type { Views } from '@lockstep/sim'
import { journal, measuresOf } from './monitoring.ts'
import { report } from './reports.ts'
import { followerLogs, legend, summary } from './views.ts'

type Shared = 'legend' | 'summary' | 'followers' | 'measures' | 'journal' | 'report'

/** How people see a ZAB server, whichever state machine it runs. */
export const serverViews: Pick<Views<unknown, unknown>, Shared> = {
  legend,
  summary,
  followers: followerLogs,
  measures: measuresOf,
  journal,
  report,
}
