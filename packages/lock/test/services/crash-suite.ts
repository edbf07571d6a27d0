import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { RunningServer } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { type LockBench, ttlMs } from '../lock-suite.ts'
import { contend } from './contention.ts'
import type { HolderOrder } from './holder.ts'

/** What locks promise while their server is killed and started again. */
export function locksSurviveCrashes(server: () => RunningServer, bench: () => LockBench): void {
  test('no seat is sold twice while the server is killed, and all get their turn', async () => {
    const { pid } = server()
    await contend(
      'crashing',
      () => bench().client(),
      async ({ progress }) => {
        await progress()
        await server().kill()
        await server().restart()
      },
    )
    expect(server().pid).not.toBe(pid)
  })
}

/** What locks promise when the program that holds one is killed. */
export function locksOutliveHolders(
  kind: HolderOrder['kind'],
  servers: () => readonly RunningServer[],
  bench: () => LockBench,
): void {
  test('others wait while a holder lives, and get their turn after kill -9', async () => {
    const urls = servers().map(({ url }) => url)
    const order: HolderOrder = { kind, urls, resource: 'killed', ttlMs }
    const args = [
      '--conditions=@lockstep/source',
      join(import.meta.dirname, 'holder.ts'),
      JSON.stringify(order),
    ]
    const holder = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] })
    try {
      const token = Number(String(await once(holder.stdout, 'data')))
      await contend(
        order.resource,
        () => bench().client(),
        async ({ sales, progress }) => {
          await bench().settle()
          expect(sales).toEqual([])
          holder.kill('SIGKILL')
          await progress()
          expect(sales[0]?.token).toBeGreaterThan(token)
        },
      )
    } finally {
      holder.kill('SIGKILL')
    }
  })
}
