import { expect } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import type { DecisionLog } from '../../src/core/decision-log.ts'
import type { GlobalTransaction } from '../../src/core/global-transaction.ts'
import type { Resources } from '../../src/core/resource.ts'
import { Cut, withoutSearches } from '../cut.ts'
import { MemoryLog } from '../memory-resource.ts'
import { type BankKind, type Banks, closeBanks, openBanks } from './bank.ts'

/** What a program does with the banks, and what must hold whenever it has vanished. */
export interface Program<All extends Resources> {
  readonly kind: BankKind
  readonly server: string
  readonly banks: Banks
  readonly resourcesOf: (banks: Banks) => All
  readonly transfer: (transaction: GlobalTransaction<All>, name: string) => Promise<void>
  /** Returns the names of the transfers that the banks have. */
  readonly check: () => Promise<readonly string[]>
}

/**
 * Lets a program vanish between any two of its effects, each time with one transfer, and opens its
 * coordinator again. The first transfers must be undone, and those after the decision must be there.
 */
export async function vanishAnywhere<All extends Resources>(program: Program<All>): Promise<void> {
  const { kind, server, banks, resourcesOf, transfer, check } = program
  const open = (resources: All, log: DecisionLog): Promise<Coordinator<All>> =>
    Coordinator.open({ name: 'vanishing', resources, log, recoverEveryMs: 60_000 })
  const log = new MemoryLog()
  const found: boolean[] = []
  let isWhole = false
  for (let effects = 1; !isWhole; effects++) {
    const cut = new Cut(effects)
    const lost = openBanks(kind, server, cut.effect)
    const vanishing = await open(withoutSearches(resourcesOf(lost)), {
      begin: () => log.begin(),
      save: (decision) => cut.effect(() => log.save(decision)),
      remove: (transaction) => log.remove(transaction),
      close: () => log.close(),
    })
    const name = `t${effects}`
    const ended = vanishing
      .run((transaction) => transfer(transaction, name))
      .then(() => vanishing.close())
      .then(() => true)
    isWhole = await Promise.race([ended, cut.reached.then(() => false)])
    await closeBanks(lost)

    const next = await open(resourcesOf(banks), log)
    // A server needs a moment to notice that the connections of the program are gone.
    const left = async (): Promise<readonly unknown[]> => {
      await next.recover()
      const states = await Promise.all([banks.east.state(), banks.west.state()])
      return [...next.status.unfinished, ...states.flatMap(({ prepared }) => prepared)]
    }
    await expect.poll(left).toEqual([])
    await next.close()
    found.push((await check()).includes(name))
  }
  const undone = found.indexOf(true)
  expect(undone).toBeGreaterThan(0)
  expect(undone).toBeLessThan(found.length - 1)
  expect(found.slice(undone)).not.toContain(false)
}
