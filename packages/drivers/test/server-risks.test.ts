import { expect, test } from 'vitest'
import {
  evictionRisk,
  mysqlRisks,
  persistenceRisk,
  postgresRisks,
  sqliteRisks,
} from '../src/server-risks.ts'

const risksOf = { evictionRisk, mysqlRisks, persistenceRisk, postgresRisks, sqliteRisks }

test.for([
  ['postgresRisks', { fsync: 'on' }, []],
  ['postgresRisks', { fsync: 'off' }, ['power loss']],
  ['mysqlRisks', { flush: '1', binlog: '1' }, []],
  ['mysqlRisks', { flush: '3' }, []],
  ['mysqlRisks', { flush: '0', binlog: '1' }, ['crash']],
  ['mysqlRisks', { flush: '2', binlog: '1' }, ['power loss']],
  ['mysqlRisks', { flush: '1', binlog: '100' }, ['power loss']],
  ['mysqlRisks', { flush: '0', binlog: '0' }, ['crash', 'power loss']],
  ['sqliteRisks', { journal: 'wal', file: 'a.db' }, []],
  ['sqliteRisks', { journal: 'memory', file: '' }, []],
  ['sqliteRisks', { journal: 'memory', file: 'a.db' }, ['crash']],
  ['sqliteRisks', { journal: 'off', file: 'a.db' }, ['crash']],
  ['evictionRisk', 'noeviction', []],
  ['evictionRisk', 'volatile-lru', []],
  ['evictionRisk', 'allkeys-lfu', ['crash']],
  ['persistenceRisk', 'always', []],
  ['persistenceRisk', 'off', ['crash']],
  ['persistenceRisk', 'everysec', ['power loss']],
  ['persistenceRisk', 'no-appendfsync-on-rewrite', ['power loss']],
] as const)('%s of %j loses writes in %j', ([name, settings, events]) => {
  const risks = risksOf[name](settings as never)
  expect(risks.map(({ needsPowerLoss }) => (needsPowerLoss ? 'power loss' : 'crash'))).toEqual(
    events,
  )
})

test('a setting that Redis hides is an unknown risk', () => {
  const risks = [...evictionRisk(undefined), ...persistenceRisk(undefined)]
  expect(risks).toMatchObject([{ isUnknown: true }, { isUnknown: true }])
})
