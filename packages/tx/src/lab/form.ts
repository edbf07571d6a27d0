import type { Form } from '@lockstep/sim'
import { accounts } from './bank.ts'
import { hasUniformCoordinators, type TxLabConfig } from './config.ts'
import { isLogShared } from './shared-log.ts'
import { drawTransfer, type TxOp, type TxValue } from './work.ts'

const isUniform = ({ mode, textbook }: TxLabConfig): boolean =>
  textbook === undefined && hasUniformCoordinators(mode)

/** The new experiment of transactions: small transfers between two banks, on one row or on several. */
export const form: Form<TxLabConfig, TxOp, TxValue> = {
  name: 'Transactions',
  note: 'Each client asks one application, and does not fail over.',
  settings: [
    { name: 'nodes', label: 'Applications', isServers: true, values: [1, 2, 4] },
    { name: 'log', label: 'Decision log', isServers: true, applies: isUniform },
    {
      name: 'logNodes',
      label: 'Nodes of the log',
      isServers: true,
      values: [3, 5, 7],
      applies: isLogShared,
    },
    { name: 'services', label: 'Services', isServers: true, applies: isUniform },
    { name: 'mode', label: 'Mode', isServers: true },
    { name: 'timeoutMs', label: 'Transaction timeout' },
    {
      name: 'load.accounts',
      label: 'Accounts (1 is a hot row)',
      limits: [1, accounts],
      isInteger: true,
    },
  ],
  load: { mix: { accounts }, operation: drawTransfer },
  isRejection: (value) => value.type === 'Transferred' && !value.isCommitted,
}
