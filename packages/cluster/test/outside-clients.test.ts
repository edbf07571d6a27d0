import { expect, test } from 'vitest'
import { OutsideClients } from '../src/outside-clients.ts'

function* endless(): Iterable<string> {
  for (;;) yield 'x'.repeat(10_000)
}

test('the report stays small, and clients that have left make room first', () => {
  const clients = new OutsideClients()
  clients.show('quiet').holds(() => ({ sessions: endless(), watches: endless() }))
  for (let count = 0; count < 100; count++) {
    const shown = clients.show(`short ${count}`)
    for (let request = 0; request < 100; request++) shown.asked('y'.repeat(10_000))('ok')
    shown.left()
    shown.left()
  }
  const { report } = clients
  expect(report.connected).toBe(1)
  expect(report.clients[0]).toMatchObject({ address: 'short 99', asked: 100, isConnected: false })
  expect(report.clients.at(-1)).toMatchObject({ address: 'quiet', isConnected: true })
  expect(JSON.stringify(report).length).toBeLessThan(16_000)
})

test('a request cannot write control characters to a terminal', () => {
  const clients = new OutsideClients()
  clients.show('one').asked('get \u001b[2J\n')
  expect(clients.report.clients[0]?.requests).toMatchObject([{ text: 'get �[2J�', outcome: null }])
})
