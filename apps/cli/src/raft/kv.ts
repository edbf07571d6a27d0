import type { Command } from 'commander'
import { addHash } from './hash.ts'
import { addLeases } from './leases.ts'
import { addMembers } from './members.ts'
import { addOperations } from './operations.ts'
import { addRecover } from './recover.ts'
import { addSnapshot } from './snapshot.ts'
import { addStatus } from './status.ts'
import { addTransactions } from './transactions.ts'
import { addTransfer } from './transfer.ts'
import { addWatch } from './watch.ts'

export function addKv(program: Command): void {
  const kv = program
    .command('kv')
    .description('Uses the key-value store of a live Raft cluster, and changes its membership.')
    .addHelpText(
      'after',
      "\nExample:\n  lockstep kv put x 1\n  lockstep kv get config/ --prefix --json\n  lockstep kv status --peers n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001\n\n'lockstep kv put --help' and so on explain each command.",
    )
  kv.commandsGroup('Read and write:')
  for (const add of [addOperations, addTransactions, addLeases, addWatch]) add(kv)
  kv.commandsGroup('Operate the cluster:')
  for (const add of [addMembers, addTransfer, addStatus, addHash, addSnapshot, addRecover]) add(kv)
  kv.commandsGroup('Help:').helpCommand(true)
}
