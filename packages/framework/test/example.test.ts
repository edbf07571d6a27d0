import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const folder = join(import.meta.dirname, '..', 'example')

test('the shop sells whole orders or nothing, times each request alone, and ends on a signal', async () => {
  const args = ['--conditions=@lockstep/source', '--no-warnings', join(folder, 'main.ts')]
  const shop = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  onTestFinished(() => void shop.kill('SIGKILL'))
  const url = String(await once(shop.stdout, 'data')).trim()
  const read = async (path: string): Promise<string> => (await fetch(url + path)).text()
  const order = (count: number): Promise<Response> =>
    fetch(`${url}/orders`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(['green', 'oolong'].map((name) => ({ name, count }))),
    })

  expect(await read('/')).toContain('<li>green: 5 left</li>')
  expect(await read('/static/shop.css')).toContain('font-family')
  expect((await order(-1)).status).toBe(400)
  const answers = await Promise.all([1, 1, 1, 1].map(order))
  expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([
    200, 200, 409, 409,
  ])
  for (const { headers } of answers)
    expect(headers.get('server-timing')).toMatch(/^sell;dur=[\d.]+$/)
  expect(await read('/teas')).toBe('[{"name":"green","count":3},{"name":"oolong","count":0}]')

  shop.kill('SIGINT')
  expect(await once(shop, 'exit')).toEqual([0, null])
})
