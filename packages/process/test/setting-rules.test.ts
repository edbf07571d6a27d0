import { expectTypeOf, test } from 'vitest'
import type { OptionRule } from '../src/async/option-rules.ts'
import type { SettingRules } from '../src/replication/settings.ts'

interface Config {
  readonly count: number
  readonly isOn: boolean
  readonly mode: 'fast' | 'safe'
  readonly delayMs?: number
}

type Rules = SettingRules<Config, Partial<Config> & { readonly nodes: readonly string[] }>
type Given<Name extends string> = Record<Name, OptionRule>

test('only a number or a flag with a default may lack its rule', () => {
  expectTypeOf<Given<'mode' | 'delayMs' | 'nodes'>>().toExtend<Rules>()
  expectTypeOf<Given<'mode' | 'nodes'>>().not.toExtend<Rules>()
  expectTypeOf<Given<'delayMs' | 'nodes'>>().not.toExtend<Rules>()
  expectTypeOf<Given<'mode' | 'delayMs'>>().not.toExtend<Rules>()
})
