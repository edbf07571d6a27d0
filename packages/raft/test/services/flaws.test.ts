import { it } from 'vitest'
import { flawCases } from '../lab/cases.ts'

it.each(flawCases)('$name', (one) => one.run(), 600_000)
