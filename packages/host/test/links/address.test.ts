import { expect, test } from 'vitest'
import { endpointOf, tryLinkUrl } from '../../src/links/address.ts'
import { PeerAddresses } from '../../src/links/peer-addresses.ts'

test.each([
  ['db1:7101', 'ws://db1:7101/link', 'db1', 7101],
  ['db1:80', 'ws://db1/link', 'db1', 80],
  ['[::1]:0', 'ws://[::1]:0/link', '::1', 0],
  ['ws://db1:7101', 'ws://db1:7101/link', 'db1', 7101],
  ['wss://proxy/n1', 'wss://proxy/n1', 'proxy', 443],
])('the address %s is dialled as %s', (address, url, host, port) => {
  expect(tryLinkUrl(address)).toBe(url)
  expect(endpointOf(address)).toEqual({ host, port })
})

test.each(['', 'db1', ':1', 'db1:99999', 'a b:1', 'http://db1:1', 'ws://db1:1#a', 'ws://%@db1:1'])(
  '%j is not an address',
  (address) => {
    expect(() => endpointOf(address)).toThrow(expect.objectContaining({ code: 'bad-address' }))
  },
)

test('a peer is believed only if nothing else is known of it, and only while it is connected', () => {
  const addresses = new PeerAddresses('n1')
  const hosts = () => [...addresses.urls.values()].map((url) => endpointOf(url).host)
  addresses.configure({ n1: 'given:1', n2: 'given:2', n3: 'given:3' })
  for (const peer of ['n2', 'n3', 'n4']) addresses.advertise(peer, 'claimed:1')
  expect(hosts()).toEqual(['given', 'given'])
  expect(
    addresses.learn(
      new Map([
        ['n2', 'learnt:2'],
        ['n5', 'nonsense'],
      ]),
    ),
  ).toEqual(['n5'])
  expect(hosts()).toEqual(['learnt', 'given', 'claimed'])
  addresses.advertise('n4', undefined)
  expect(hosts()).toEqual(['learnt', 'given'])
})
