import type { Lesson } from './experiments/steady.ts'
import { stock } from './experiments/stock.ts'
import { transactions } from './experiments/transactions.ts'

/** Six lessons. Each repairs the design of the one before, and has a knob for the repair. */
export const experiments: readonly Lesson[] = [...stock, ...transactions]
