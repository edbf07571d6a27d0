import { hasServer, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, test, vi } from 'vitest'
import { compileDesigns, expectVerdict, hasJava } from '../design-search.ts'
import { cells } from '../../race/real-verdicts.ts'

const classes = await temporaryDirectory('lockstep-designs-')
afterAll(() => classes.remove())

// Each search has its own servers, and up to four JVMs.
vi.setConfig({ maxConcurrency: 3 })

describe.skipIf(!hasJava || !hasServer('mariadb') || !hasServer('redis'))(
  'every design has its recorded verdicts on MariaDB or MySQL',
  { concurrent: true, timeout: 2_400_000 },
  () => {
    beforeAll(() => compileDesigns(classes.path))

    for (const cell of cells)
      test(`${cell.name}`, (context) => expectVerdict(cell, classes.path, context))
  },
)
