import { createHash } from 'node:crypto'
import { expect, test } from 'vitest'
import {
  type Acl,
  type AclEntry,
  allPermissions,
  digestOf,
  openAcl,
  orThrow,
  TreeClient,
} from '../../src/index.ts'
import { allows, resolveAcl } from '../../src/tree/acl.ts'
import { ids, play } from './ensemble.ts'
import { who } from './solo.ts'

const only = (scheme: AclEntry['scheme'], id: string): Acl => [
  { scheme, id, permissions: allPermissions },
]
const mine = only('auth', '')

test('a digest is the user and the SHA-256 of the credential', () => {
  expect(digestOf('ann:密:码')).toBe(
    `ann:${createHash('sha256').update('ann:密:码').digest('hex')}`,
  )
})

test.each([
  ['10.0.0.7', '10.0.0.7', true],
  ['10.0.0.7', '10.0.0.70', false],
  ['10.0.0.0/9', '::ffff:10.127.0.1', true],
  ['10.0.0.0/9', '10.128.0.1', false],
  ['fd00::/8', 'fd12::1', true],
  ['0:0:0:0:0:0:0:1', '::1', true],
  ['0.0.0.0/0', 'fd12::1', false],
  ['0.0.0.0/0', 'nonsense', false],
  ['0.0.0.0/0', null, false],
])('the entry ip:%s admits %s: %s', (id, address, isAdmitted) => {
  expect(allows(only('ip', id), { ...who, address }, 'read')).toBe(isAdmitted)
})

test('an ACL that names nobody is not valid', () => {
  const wrong = [
    [],
    mine,
    [...mine, ...openAcl],
    only('world', 'me'),
    only('digest', 'ann:password'),
    ...[
      '10.0.0.0/33',
      '0177.0.0.1',
      '127.1',
      '2130706433',
      '0x7f.0.0.1/8',
      '::ffff:0177.0.0.1',
    ].map((id) => only('ip', id)),
  ]
  expect(wrong.filter((acl) => resolveAcl(acl, who) !== undefined)).toEqual([])
})

test('a stranger neither reads a guarded node nor hears of it, until the super user opens it', async () => {
  const sent: string[] = []
  await play(
    [
      async (stranger, port) => {
        const ann = new TreeClient(port, { nodes: ids, credentials: ['ann:sesame'] })
        const root = new TreeClient(port, { nodes: ids, credentials: ['root:sesame'] })
        const heard: string[] = []
        orThrow(await stranger.watch('/', ({ path }) => heard.push(path), { recursive: true }))
        orThrow(await ann.create('/own', 'text', { acl: mine }))
        orThrow(await stranger.sync())
        for (const read of ['get', 'getLatest', 'children', 'getAcl', 'getQuota'] as const) {
          expect(await stranger[read]('/own')).toMatchObject({ code: 'no-auth' })
          orThrow<unknown>(await ann[read]('/own'))
        }
        // All sessions move meanwhile, and the next server tells the stranger what it has missed.
        await port.sleep(4000 - port.elapsed())
        orThrow(await root.create('/own/hidden', '', { acl: mine }))
        orThrow(await root.create('/own/shown'))
        orThrow(await stranger.sync())
        expect(heard).toEqual(['/own/shown'])
        const { acl } = orThrow(await ann.getAcl('/own'))
        expect(acl).toEqual(only('digest', digestOf('ann:sesame')))
        orThrow(
          await root.setAcl(
            '/own',
            [...acl, { scheme: 'world', id: 'anyone', permissions: ['read'] }],
            0,
          ),
        )
        orThrow(await stranger.sync())
        expect(orThrow(await stranger.getAcl('/own'))).toMatchObject({
          acl: [{ id: 'ann:x' }, { id: 'anyone' }],
          stat: { aversion: 1 },
        })
        await Promise.all([ann.close(), root.close()])
      },
    ],
    {
      tree: { superDigest: digestOf('root:sesame') },
      faults: [{ do: 'crash', node: 'n1', at: 3900, for: 20_000 }],
      onSend: (message) => sent.push(JSON.stringify(message)),
    },
  )
  expect(sent.join()).toContain('ann:')
  expect(sent.join()).not.toContain('sesame')
})
