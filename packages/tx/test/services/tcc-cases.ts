import type { RunningServer } from '@lockstep/servers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { transactionsOf } from '../../src/local/transactions-of.ts'
import { SqlFences } from '../../src/tcc/sql-fences.ts'
import { balance, type BankKind, type Banks, closeBanks, foundBanks } from './bank.ts'
import { tccResourcesOf, tccTransfer } from './tcc-bank.ts'
import { vanishAnywhere } from './vanishing.ts'

/** What holds in a server of this kind. */
export function tccHolds(kind: BankKind, server: () => RunningServer): void {
  let banks: Banks

  beforeAll(async () => {
    banks = await foundBanks(kind, server().url)
    for (const { database } of Object.values(banks)) await new SqlFences(database).create()
  })
  afterAll(async () => {
    await closeBanks(banks)
  })

  /** Both banks have the same transfers, and nothing is reserved for anybody. */
  async function check(): Promise<readonly string[]> {
    const [inEast, inWest] = await Promise.all([banks.east.state(), banks.west.state()])
    expect(inEast.transfers).toEqual(inWest.transfers)
    expect(inWest.balance - balance).toBe(inWest.transfers.length)
    expect(balance - inEast.balance).toBe(inEast.transfers.length)
    for (const { database } of Object.values(banks)) {
      const run = transactionsOf(database).transaction(10_000, (_, rows) =>
        rows('select reserved from account'),
      )
      expect(Number((await run)[0]?.['reserved'])).toBe(0)
      expect(await new SqlFences(database).trying('')).toEqual([])
    }
    return inEast.transfers
  }

  test('trap: cancels without a try that come at the same time do not deadlock', async () => {
    const { east } = tccResourcesOf(banks)
    // Two inserts seldom meet between the table's two unique indexes, so this takes many rounds.
    for (let round = 0; round < 150; round++) {
      const ids = Array.from({ length: 12 }, (_, at) => `empty ${round} ${Math.floor(at / 6)}`)
      const ends = await Promise.all(ids.map((id) => east.finish({ id, evidence: '' }, 'rollback')))
      expect(ends).toEqual(ids.map(() => 'rolled-back'))
    }
  })

  test('a program that vanishes between any two statements leaves all or nothing', () =>
    vanishAnywhere({
      kind,
      server: server().url,
      banks,
      resourcesOf: tccResourcesOf,
      transfer: tccTransfer,
      check,
    }))
}
