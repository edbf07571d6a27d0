import { warnings } from '@lockstep/testing/warnings'
import { expect, test } from 'vitest'
import { Attempts } from '../../src/local/undecided/attempts.ts'
import { visibleEffects } from '../../src/local/undecided/effects.ts'

test.each([
  ['select n into @n from t', ['@n']],
  ['select @n := @m', ['@n', '@m']],
  ['select n from t where n = @n', []],
])('%s may assign %j', (sql, variables) => {
  expect(visibleEffects(sql, 'mysql').variables).toEqual(variables)
})

test.each([
  ['update t set n = next value for s', true],
  ["update t set n = nextval('s')", true],
  ["update t set n = setval('s', 1)", true],
  ["update t set n = 'next value for s'", false],
])('whether %s uses a sequence is %s', (sql, usesSequence) => {
  expect(visibleEffects(sql, 'mysql')).toMatchObject({ usesSequence, lasting: undefined })
})

test.each([
  ["select get_lock('a', 1)", 'refused'],
  ['select pg_advisory_unlock(1)', 'refused'],
  ["select dblink_exec('select 1')", 'refused'],
  ["select * from dblink('insert into t select 1 returning n') t(n int)", 'refused'],
  ["select * from dblink('select n from t for update') t(n int)", 'refused'],
  ['select * from dblink($$select charge()$$) t(n int)', 'refused'],
  ["select dblink_connect('a'), pg_advisory_lock(1), dblink_disconnect()", 'refused'],
  ["select dblink_connect('a'), dblink_disconnect()", 'repeated with a warning'],
  ['select * from dblink($1) t(n int)', 'refused'],
  ["select 1 into outfile 'a'", 'refused'],
  ['select pg_try_advisory_lock(1), pg_advisory_unlock(1)', 'repeated with a warning'],
  [
    "insert into t select * from dblink('select count(*) from t') t(n int)",
    'repeated with a warning',
  ],
  ['select pg_advisory_xact_lock(1)', 'repeated'],
])('%s is %s', async (sql, expected) => {
  const [attempts, heard] = [new Attempts(), warnings()]
  const attempt = () => attempts.begin(sql, visibleEffects(sql, 'postgres'), async () => {})
  await attempt()
  expect(attempts.isRepeatable).toBe(expected === 'repeated')
  const outcome = await attempt().then(
    () => (heard.length === 0 ? 'repeated' : 'repeated with a warning'),
    () => 'refused',
  )
  expect(outcome).toBe(expected)
})
