/** `/health`, `/livez` and `/readyz`, as etcd 3.5 serves them. */
import { messageOf, withDeadline } from '@lockstep/process/async'
import { etcdError } from '../wire/status.ts'
import type { Member } from './member.ts'

export interface ProbeResponse {
  readonly status: number
  readonly type: string
  readonly body: string
}

const timeoutMs = 1000

/** The store is in memory and has no alarm for corruption. A member that catches up is live, but not ready. */
const checks: Readonly<Record<string, readonly string[]>> = {
  livez: ['serializable_read'],
  readyz: ['data_corruption', 'serializable_read', 'linearizable_read'],
}

/** Serves a probe; `undefined` for any other path. */
export function probe(
  member: Member,
  path: string,
  query = '',
): Promise<ProbeResponse> | undefined {
  if (path === '/health') return health(member, new URLSearchParams(query))
  const [, group = '', only] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? []
  const names = checks[group]?.filter((name) => name === (only ?? name)) ?? []
  return names.length === 0 ? undefined : check(member, group, names, new URLSearchParams(query))
}

async function health(member: Member, query: URLSearchParams): Promise<ProbeResponse> {
  const isFull = member.node.store.noSpace && !query.getAll('exclude').includes('NOSPACE')
  const isLocal = query.get('serializable') === 'true'
  const reason = isFull
    ? 'ALARM NOSPACE'
    : isLocal
      ? whyNotServing(member)
      : await whyUnreadable(member)
  const body = JSON.stringify({ health: String(reason === ''), reason })
  return { status: reason === '' ? 200 : 503, type: 'application/json', body }
}

async function check(
  member: Member,
  group: string,
  names: readonly string[],
  query: URLSearchParams,
): Promise<ProbeResponse> {
  const included = names.filter((name) => !query.getAll('exclude').includes(name))
  const reasons: Readonly<Record<string, string>> = {
    serializable_read: group === 'readyz' ? whyNotServing(member) : '',
    linearizable_read: included.includes('linearizable_read') ? await whyUnreadable(member) : '',
  }
  const lines = included.map((name) =>
    reasons[name] ? `[-]${name} failed: ${reasons[name]}\n` : `[+]${name} ok\n`,
  )
  const type = 'text/plain; charset=utf-8'
  if (included.some((name) => reasons[name])) return { status: 503, type, body: lines.join('') }
  return { status: 200, type, body: `${query.has('verbose') ? lines.join('') : ''}ok\n` }
}

function whyNotServing(member: Member): string {
  if (member.isNonMember) return 'NOT A MEMBER'
  return member.hasCaughtUp ? '' : 'NOT CAUGHT UP'
}

/** Why a linearizable read fails; empty if it succeeds. */
async function whyUnreadable(member: Member): Promise<string> {
  if (member.isNonMember) return 'NOT A MEMBER'
  if (!member.hasLeader) return 'RAFT NO LEADER'
  if (!member.hasCaughtUp) return whyNotServing(member)
  const late = (): Error => etcdError('timeout')
  return await withDeadline(member.barrier.wait(), { timeoutMs, late }).then(
    () => '',
    (error: unknown) => `RANGE ERROR:${messageOf(error)}`,
  )
}
