import { expect, test } from 'vitest'
import { addressOf } from '../src/lock/address.ts'

test('an address may come from a file of secrets', () => {
  expect(addressOf('etcds://app:se@cret@a:1,b:2\r\n', {})).toMatchObject({
    kind: 'etcd',
    isTls: true,
    userInfo: 'app:se@cret',
    hosts: 'a:1,b:2',
  })
})

test.each([
  ['mysql://app:secret@db', {}, 'names no store'],
  ['constructor://app:secret@db', {}, 'names no store'],
  ['redis://app:se/cret@cache', {}, 'not a valid URL'],
  ['etcd://app:secret@a:1', { cacert: 'ca.pem' }, 'need etcds://'],
  ['rediss://app:secret@cache', { cert: 'cert.pem' }, 'need each other'],
  ['rediss://app:secret@cache', { cacert: 'no-such.pem' }, '--cacert: ENOENT'],
])('%s with %j is refused, and not shown', (at, files, text) => {
  expect(() => addressOf(at, files)).toThrow(text)
  expect(() => addressOf(at, files)).not.toThrow('cret')
})
