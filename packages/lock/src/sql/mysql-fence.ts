/**
 * At `REPEATABLE READ`, InnoDB lets a transaction lock and change a row that is newer than its snapshot:
 *
 * 1. Transaction B reads any row, which fixes its snapshot.
 * 2. Holder A passes the fence, sells the last item, commits, and releases the lock.
 * 3. B takes the lock, passes the fence, and still reads that the item is in stock.
 *
 * So the fence is read twice, from the snapshot and with a lock, and both reads must agree. The token alone would
 * not show step 2 if A had passed before. Therefore a second row counts the passes.
 *
 * If the transaction has no snapshot yet, the plain read fixes one, and so changes what its later statements see:
 *
 * 1. B passes a fence, and then waits for a row with `for update`.
 * 2. A, which has that row under another lock, inserts a coupon and commits.
 * 3. B counts the coupons, and misses that of A.
 *
 * So a fence that comes first makes no plain read.
 */
import type { SqlRunner } from '@lockstep/drivers'
import { platform } from '@lockstep/process/internal'
import type { FenceState } from './fence-state.ts'

const insert = `insert into lock_fences (resource, token) values (unhex(?), ?), (unhex(?), ?)
  on duplicate key update token =`
/** One row at a time. For two, the server may scan a small table, and lock the fences of other resources. */
const select = 'select cast(token as char) as token from lock_fences where resource = unhex(?)'

/** No UTF-8 has this byte, so no resource has the name of a counter. */
const counterPrefix = 'ff'

/** Locks the fence of a resource. This fixes no snapshot, so several fences are all locked before the first is passed. */
export async function lockInMysql(
  database: SqlRunner,
  resource: string,
  token: number,
): Promise<void> {
  const name = hexOf(resource)
  // This changes no existing row, because a transaction sees its own changes whatever its snapshot is.
  await database.query(`${insert} token`, [name, String(token), counterPrefix + name, '0'])
}

async function lockedValueOf(database: SqlRunner, key: string): Promise<string> {
  return String((await database.query(`${select} for update`, [key])).rows[0]?.['token'])
}

/** Reads a fence that the transaction has locked. This neither records the token nor fixes a snapshot. */
export async function peekInMysql(
  database: SqlRunner,
  resource: string,
  token: number,
): Promise<FenceState> {
  const stored = Number(await lockedValueOf(database, hexOf(resource)))
  return { type: 'locked', highest: Math.max(stored, token) }
}

/** Records the token at a fence that the transaction has locked. */
export async function passInMysql(
  database: SqlRunner,
  resource: string,
  token: number,
  mayHaveSnapshot = true,
): Promise<FenceState> {
  const name = hexOf(resource)
  const counter = counterPrefix + name
  const snapshot = `select (${select}) as token, (${select}) as passes`
  const [seen] = mayHaveSnapshot ? (await database.query(snapshot, [name, counter])).rows : []
  const before = await lockedValueOf(database, name)
  const passes = await lockedValueOf(database, counter)
  const isLost = Number(before) > token
  // A refusal is not counted, so that a second attempt in this transaction is refused too.
  if (mayHaveSnapshot && (seen?.['token'] !== before || seen['passes'] !== passes))
    return { type: 'old-snapshot', isLost }
  const highest = isLost ? before : String(token)
  await database.query(`${insert} values(token)`, [
    name,
    highest,
    counter,
    `${BigInt(passes) + 1n}`,
  ])
  return { type: 'locked', highest: Number(highest) }
}

export async function removeInMysql(database: SqlRunner, resource: string): Promise<void> {
  for (const prefix of ['', counterPrefix])
    await database.query('delete from lock_fences where resource = unhex(?)', [
      prefix + hexOf(resource),
    ])
}

/** Hexadecimal digits depend neither on the client's escaping nor on the connection's character set. */
function hexOf(text: string): string {
  const bytes = new platform.TextEncoder().encode(text)
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
