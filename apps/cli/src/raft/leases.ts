import type { StoreOp } from '@lockstep/raft'
import type { Command } from 'commander'
import { integerBetween } from '../terminal/arguments.ts'
import { type KvOptions, kvCommand, operate } from './connection.ts'

const leaseId = integerBetween(1, Number.MAX_SAFE_INTEGER)

/** Grants and ends leases. */
export function addLeases(kv: Command): void {
  const lease = kv
    .command('lease')
    .description('Grants, renews and revokes leases. When a lease expires, its keys are deleted.')
  const ofLease = (name: string, text: string, op: (id: number) => StoreOp): void => {
    kvCommand(lease, name, text, `lease ${name} 7`)
      .argument('<id>', 'the lease', leaseId)
      .action((id: number, options: KvOptions) => operate(op(id), options))
  }
  kvCommand(lease, 'grant', 'Grants a lease.', 'lease grant 60000')
    .argument('<ms>', 'its TTL, in milliseconds', leaseId)
    .option('--id <id>', 'its id; by default the store chooses one', leaseId)
    .action((ttlMs: number, options: KvOptions & { readonly id?: number }) =>
      operate({ type: 'grant', lease: options.id ?? 0, ttlMs }, options),
    )
  ofLease('revoke', 'Revokes a lease and deletes its keys.', (id) => ({
    type: 'revoke',
    lease: id,
  }))
  ofLease('keep-alive', 'Renews a lease for its full TTL.', (id) => ({
    type: 'keep-alive',
    lease: id,
  }))
  ofLease('ttl', 'Shows the remaining TTL of a lease, and with --json also its keys.', (id) => ({
    type: 'time-to-live',
    lease: id,
    keys: true,
  }))
  kvCommand(lease, 'list', 'The ids of all leases.', 'lease list').action((options: KvOptions) =>
    operate({ type: 'leases' }, options),
  )
}
