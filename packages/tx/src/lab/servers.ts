import type { Build, Message, NodeId, Port } from '@lockstep/process'
import { replicatedStore } from '@lockstep/raft'
import { nodeIds, type ResolvedScenario, type ServerDefinition } from '@lockstep/sim'
import { refuseTextbookFlaws } from '@lockstep/sim/internal'
import type { LogRecord, LogSnapshot } from '../log/log-record.ts'
import type { SagaRecord, UnfinishedSaga } from '../saga/saga-log.ts'
import { BankServer } from './bank.ts'
import { type LabMode, modeOf, modesIn, type TxLabConfig } from './config.ts'
import { FencedBank } from './fenced-bank.ts'
import { type ReplacedRules, rulesWith } from './flaws.ts'
import { type LedgerBuild, MultiModeBank } from './multi-mode-bank.ts'
import { AtBank } from './at-bank.ts'
import { RemoteBank } from './remote-bank.ts'
import { RemoteFencedBank } from './remote-fenced-bank.ts'
import { SagaNode } from './saga-node.ts'
import { textbookServers } from './textbook-servers.ts'
import { ServiceNode, type ServiceNodeOptions } from './service-node.ts'
import { bankOf, layoutOf } from './services.ts'
import { noOtherModes } from './shared-accounts.ts'
import { isLogShared, logNodesOf } from './shared-log.ts'
import { TxNode } from './tx-node.ts'
import { banks, type TxOp } from './work.ts'

/** Applications that run transactions, the banks and services that take part, and the nodes of a shared log. */
export function servers(
  { nodes, config, flaws }: ResolvedScenario<TxLabConfig, TxOp>,
  replaced: ReplacedRules = {},
): readonly ServerDefinition[] {
  if (config.textbook !== undefined) {
    refuseTextbookFlaws(flaws)
    return textbookServers(nodes, config)
  }
  const { mode, idleMs, timeoutMs } = config
  const rules = rulesWith(flaws, replaced)
  const isShared = isLogShared(config)
  const layout = layoutOf(config)
  const options = {
    banks,
    resource: (port: Port, bank: NodeId) =>
      modeOf(port.id, mode) === 'tcc'
        ? new RemoteFencedBank(port, bank)
        : new RemoteBank(port, bank, timeoutMs, rules.xid),
    config,
    rules: rules.coordinator,
    application: rules.application,
    serviceRules: rules.service,
    isShared,
  }
  const node: Build<Message, LogRecord, LogSnapshot> = (context) => new TxNode(context, options)
  const sagaNode: Build<Message, SagaRecord, readonly UnfinishedSaga[]> = (context) =>
    new SagaNode(context, { config, rules: rules.saga })
  const fenced =
    (own: 'tcc' | 'saga'): LedgerBuild =>
    (context, others) =>
      new FencedBank(context, own, rules.tcc, others)
  const ledgers: Readonly<Record<LabMode, LedgerBuild>> = {
    xa: (context, others) => new BankServer(context, idleMs, rules.bank, others),
    at: (context, others) => new AtBank(context, idleMs, rules.at, others),
    tcc: fenced('tcc'),
    saga: fenced('saga'),
  }
  const bank: Build = (context) =>
    modesIn(mode).length > 1
      ? new MultiModeBank(context, mode, ledgers)
      : ledgers[modeOf('n1', mode)](context, noOtherModes)
  const logNodes = logNodesOf(config)
  const log = replicatedStore({ nodes: logNodes })
  return [
    ...nodeIds(nodes).map((id) => ({ id, build: modeOf(id, mode) === 'saga' ? sagaNode : node })),
    ...banks.map((id) => ({ id, is: 'service', build: bank }) as const),
    ...(layout === undefined ? [] : servicesOf({ ...options, layout })),
    ...(isShared ? logNodes : []).map((id) => ({ id, is: 'service', build: log }) as const),
  ]
}

function servicesOf(options: ServiceNodeOptions): readonly ServerDefinition[] {
  const build: Build = (context) => new ServiceNode(context, options)
  return Array.from(bankOf.keys(), (id) => ({ id, is: 'service', build }))
}
