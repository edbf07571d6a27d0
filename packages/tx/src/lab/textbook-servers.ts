import { nodeIds, type ServerDefinition } from '@lockstep/sim'
import { modeOf, type TxLabConfig } from './config.ts'
import { Broker } from './outbox/broker.ts'
import { Gateway } from './outbox/gateway.ts'
import { brokerId } from './outbox/messages.ts'
import { OutboxBank, type OutboxState } from './outbox/outbox-bank.ts'
import { opening } from './seata/accounts.ts'
import { tcId } from './seata/messages.ts'
import { type Database, ResourceManager } from './seata/rm.ts'
import { SagaEngine, type SagaLog } from './seata/saga-engine.ts'
import { type Role, StoredNode } from './seata/stored-node.ts'
import { type Sessions, TransactionCoordinator } from './seata/tc.ts'
import { TransactionManager } from './seata/tm.ts'
import { banks } from './work.ts'

function server<State>(
  id: string,
  empty: State,
  roleOf: (node: StoredNode<State>) => Role,
): ServerDefinition {
  const build: ServerDefinition['build'] = (context) => new StoredNode(context, empty, roleOf)
  return { id, is: /^n\d+$/.test(id) ? 'node' : 'service', build }
}

/** The participants of a textbook protocol, in place of the library's. */
export function textbookServers(nodes: number, config: TxLabConfig): readonly ServerDefinition[] {
  if (config.textbook !== 'seata') {
    const hasOutbox = config.textbook === 'outbox'
    return [
      ...nodeIds(nodes).map((id) => server(id, {}, (node) => new Gateway(node))),
      server(brokerId, {}, (node) => new Broker(node)),
      ...banks.map((id) =>
        server<OutboxState>(
          id,
          { ...opening, outbox: [] },
          (node) => new OutboxBank(node, hasOutbox),
        ),
      ),
    ]
  }
  return [
    ...nodeIds(nodes).map((id) => {
      const mode = modeOf(id, config.mode)
      return mode === 'saga'
        ? server<SagaLog>(id, { begun: [] }, (node) => new SagaEngine(node))
        : server(id, {}, (node) => new TransactionManager(node, mode))
    }),
    server<Sessions>(tcId, { sessions: [] }, (node) => new TransactionCoordinator(node)),
    ...banks.map((id) =>
      server<Database>(
        id,
        { ...opening, records: [] },
        (node) => new ResourceManager(node, config),
      ),
    ),
  ]
}
