import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { Answer } from '../../src/order.ts'

const main = fileURLToPath(new URL('../../src/node/main.ts', import.meta.url))

/** Starts the shop, or one of its services. `url` rejects if the process ends before it listens. */
export function startShop(flags: readonly string[]) {
  const child = spawn(process.execPath, ['--conditions=@lockstep/source', main, ...flags], {
    env: { ...process.env, SHOP_SECRET: 'a secret for the tests only' },
  })
  let log = ''
  const ended = once(child, 'close').then(([code]) => code as number | null)
  const last = /^(?:stock|accounts)$/.test(flags[flags.indexOf('--only') + 1] ?? '') ? '' : 'page'
  const url = new Promise<string>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => {
        log += text
        const [, found] =
          new RegExp(`${last}: (http://[\\d.:]+)\n`).exec(log.slice(0, 10_000)) ?? []
        if (found !== undefined) resolve(found)
      })
    }
    void ended.then(() => reject(new Error(log)))
  })
  url.catch(() => undefined)
  return {
    url,
    ended,
    log: () => log,
    signal: (signal: NodeJS.Signals) => void child.kill(signal),
    kill: () => {
      child.kill('SIGKILL')
      return ended
    },
  }
}

export type ShopProcess = ReturnType<typeof startShop>

export async function buy(url: string, buyer: number, key?: string): Promise<Answer> {
  const response = await fetch(`${url}/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(key && { 'idempotency-key': key }) },
    body: JSON.stringify({ buyer }),
    signal: AbortSignal.timeout(40_000),
  })
  if (response.status >= 500) throw new Error(`status ${response.status}`)
  return (await response.json()) as Answer
}
