import { expectTypeOf, test } from 'vitest'
import type * as names from '../src/index.ts'

test('the types of earlier releases are those of today', () => {
  expectTypeOf<names.Broken>().toEqualTypeOf<names.InvariantViolation>()
  expectTypeOf<names.Clocks>().toEqualTypeOf<names.ClockSettings>()
  expectTypeOf<names.Disk>().toEqualTypeOf<names.DiskSettings>()
  expectTypeOf<names.Drawn>().toEqualTypeOf<names.GeneratedWork>()
  expectTypeOf<names.Full>().toEqualTypeOf<names.ResolvedScenario>()
  expectTypeOf<names.Net>().toEqualTypeOf<names.NetworkSettings>()
  expectTypeOf<names.Profile>().toEqualTypeOf<names.FaultProfile>()
  expectTypeOf<names.Scripted<1>>().toEqualTypeOf<names.ScriptedWork<1>>()
  expectTypeOf<names.Settings<object>>().toEqualTypeOf<names.GeneratedSettings<object>>()
})
