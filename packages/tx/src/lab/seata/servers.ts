import { nodeIds, type ServerDefinition } from '@lockstep/sim'
import { modeOf, type TxLabConfig } from '../config.ts'
import { Broker } from '../outbox/broker.ts'
import { Gateway } from '../outbox/gateway.ts'
import { brokerId } from '../outbox/messages.ts'
import { OutboxBank } from '../outbox/outbox-bank.ts'
import { banks } from '../work.ts'
import { tcId } from './messages.ts'
import { ResourceManager } from './rm.ts'
import { SagaEngine } from './saga-engine.ts'
import { TransactionCoordinator } from './tc.ts'
import { TransactionManager } from './tm.ts'

/** The participants of a textbook protocol, in place of the library's. */
export function textbookServers(nodes: number, config: TxLabConfig): readonly ServerDefinition[] {
  const isSeata = config.textbook === 'seata'
  const application: ServerDefinition['build'] = (context) => {
    const mode = modeOf(context.id, config.mode)
    if (!isSeata) return new Gateway(context)
    return mode === 'saga' ? new SagaEngine(context) : new TransactionManager(context, mode)
  }
  const bank: ServerDefinition['build'] = (context) =>
    isSeata
      ? new ResourceManager(context, config)
      : new OutboxBank(context, config.textbook === 'outbox')
  const middle: ServerDefinition['build'] = (context) =>
    isSeata ? new TransactionCoordinator(context) : new Broker(context)
  return [
    ...nodeIds(nodes).map((id) => ({ id, build: application })),
    { id: isSeata ? tcId : brokerId, is: 'service', build: middle },
    ...banks.map((id) => ({ id, is: 'service', build: bank }) as const),
  ]
}
