import type { DecisionLog } from '@lockstep/tx'
import { expect, test } from 'vitest'
import { removeDecision } from '../src/tx/forget.ts'

test.for([true, false])(
  'a transaction is forgotten only if its removal lasts: %s',
  async (lasts) => {
    let decisions = [{ transaction: 't1', branches: [], ends: {} }]
    let opened = 0
    const open = async (): Promise<DecisionLog> => {
      let isRemoved = false
      opened++
      return {
        begin: async () => ({ life: 'now', lives: [], decisions }),
        save: async () => {},
        remove: () => void (isRemoved = lasts),
        close: async () => {
          if (isRemoved) decisions = []
          opened--
        },
      }
    }
    expect(await removeDecision('t1', open)).toBe(lasts)
    expect(opened).toBe(0)
  },
)
