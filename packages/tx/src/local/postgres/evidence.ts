/** The evidence of a branch in PostgreSQL is `xid/timeline/incarnation`. `xid-rules.ts` says why. */
import { sqlFailureOf, type SqlVersions } from '@lockstep/drivers'
import type { BranchEnd } from '../../core/resource.ts'
import { withQueryTimeout } from '../query-timeout.ts'
import { type BranchPhase, provenEnd, soundXidRules } from '../xid-rules.ts'
import type { OwnStatements } from './postgres-client.ts'

/** The functions for transaction IDs of 64 bits came with this version. */
export const evidenceVersions: SqlVersions = { PostgreSQL: '13' }

/** Aurora refuses the WAL functions. Its replicas share their storage with the primary. */
const timelineSql = `case when to_regproc('aurora_version') is null
  then left(pg_walfile_name(pg_current_wal_lsn()), 8) else 'shared' end`

/**
 * The postmaster outlives the crash of a backend, so its start time is not enough. Crash recovery also
 * resets the statistics and writes a checkpoint. Before version 15, reading statistics waits for the
 * collector, so the checkpoint serves there. Either may also change without a crash, which errs on the
 * safe side.
 */
const incarnationSql = `extract(epoch from pg_postmaster_start_time())::text || '-' ||
  case when current_setting('server_version_num')::int >= 150000
    then extract(epoch from pg_stat_get_bgwriter_stat_reset_time())::text
    else (pg_control_checkpoint()).checkpoint_lsn::text end`

/**
 * A query for the evidence, as the column `xid`. The expression `xid` must not be null.
 *
 * `isFlushed` is the SQL condition under which preparing the branch waits for the disk.
 */
export function selectWriterEvidence(xid: string, isFlushed?: string): string {
  const timeline =
    isFlushed === undefined ? timelineSql : `case when ${isFlushed} then ${timelineSql} end`
  return `select format('%s/%s/%s', ${xid}, ${timeline}, ${incarnationSql}) as xid`
}

/** The same for a branch that may be read-only: there is no row if `xid` is null. The subquery costs planning time. */
export function selectEvidence(xid: string, isFlushed?: string): string {
  return `${selectWriterEvidence('own', isFlushed)}
    from (select ${xid} as own offset 0) assigned where own is not null`
}

/** A replica may not have replayed the end of the transaction yet, so it gives no row. */
const selectStatus = `select pg_xact_status($1::xid8) as status, ${timelineSql} as timeline,
  ${incarnationSql} as incarnation where not pg_is_in_recovery()`

const ends: Readonly<Record<string, BranchEnd>> = {
  committed: 'committed',
  aborted: 'rolled-back',
  'in progress': 'open',
}

/** Asks the server how the transaction with this evidence ended. */
export async function endByEvidence(
  own: OwnStatements,
  evidence: string,
  phase: BranchPhase,
): Promise<BranchEnd> {
  if (evidence === '') return 'unknown'
  // A checkpoint LSN contains a slash too.
  const [xid = '', timeline, ...rest] = evidence.split('/')
  try {
    const { rows } = await withQueryTimeout(own.query(selectStatus, [xid]))
    const [row] = rows
    if (row === undefined) return 'open'
    const now = { incarnation: row['incarnation'] ?? '', timeline: row['timeline'] ?? '' }
    // Decision logs of earlier releases hold a bare xid, which is taken to be of this timeline.
    const origin = { incarnation: rest.join('/'), timeline: timeline ?? now.timeline }
    return provenEnd(
      ends[row['status'] ?? ''] ?? 'unknown',
      soundXidRules.isOwn(origin, now, phase),
    )
  } catch (error) {
    // The server has not assigned this xid yet.
    if (sqlFailureOf(error) === 'invalid-argument') return 'rolled-back'
    throw error
  }
}
