import { hasServer, temporaryDirectory } from '@lockstep/servers'
import { afterAll, beforeAll, describe, test, vi } from 'vitest'
import { compileDesigns, expectCaught, expectVerdict, hasJava } from '../design-search.ts'
import { cellNamed, cells } from '../../race/real-verdicts.ts'

const classes = await temporaryDirectory('lockstep-designs-')
afterAll(() => classes.remove())

/** In cells that hold. No design breaks the first three rules, so only a mistake shows that they can break. */
const mistakes = [
  { cell: 'unique-key, crash', right: '@Transactional', wrong: '', broken: 'money conserved' },
  { cell: 'unique-key, nothing', right: 'paid == 0', wrong: 'paid >= 0', broken: 'still selling' },
  {
    cell: 'reconciled, redis',
    right: '"unknown, try again"',
    wrong: '"queued"',
    broken: 'every queued request ends',
  },
  {
    cell: 'reconciled, payment',
    right: '> 0) return;',
    wrong: '== 0) return;',
    broken: 'nothing undersold',
  },
]

// Each search has its own servers, and up to four JVMs.
vi.setConfig({ maxConcurrency: 3 })

describe.skipIf(!hasJava || !hasServer('mariadb') || !hasServer('redis'))(
  'every design in every situation, on MariaDB or MySQL',
  { concurrent: true, timeout: 2_400_000 },
  () => {
    beforeAll(() => compileDesigns(classes.path))

    for (const cell of cells)
      test(`${cell.name} has its recorded verdict`, (context) =>
        expectVerdict(cell, classes.path, context))

    for (const mistake of mistakes)
      test(`a planted mistake in ${mistake.cell} breaks '${mistake.broken}'`, (context) =>
        expectCaught(cellNamed(mistake.cell), mistake, context))
  },
)
