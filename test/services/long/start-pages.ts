/** Follows the pages of the manual's first part, Start. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Step, stepsOf } from '../../tutorial.ts'
import { follow, titleOf } from '../follow.ts'

/** The steps of a page, by its path in `docs`, with the tarball in `folder`. The playground takes a free port, and is stopped once it serves. */
export function startSteps(name: string, folder: string): readonly Step[] {
  const page = readFileSync(join(import.meta.dirname, '../../../docs', name), 'utf8')
  return stepsOf(page.replaceAll('/path/to/lockstep', folder)).map((step) =>
    step.does === 'run' && step.command === 'lockstep play'
      ? {
          ...step,
          command: 'lockstep play --port 0',
          printed: step.printed.replace(':8080', ':…'),
          isStopped: true,
        }
      : step,
  )
}

/** Whether a step installs the command for all folders. */
export function isGlobalInstall(step: Step): boolean {
  return titleOf(step).startsWith('npm install --global')
}

/** A test for each step, in order. The commands run in `cwd`, with the variables of `more`. */
export function stepCases(steps: readonly Step[], cwd: string, more: NodeJS.ProcessEnv): void {
  const env = { ...process.env, NODE_OPTIONS: '', NO_COLOR: '1', ...more }
  const cases = steps.map((step) => [titleOf(step), step] as const)
  test.for(cases)('%s', { timeout: 600_000 }, async ([, step], { signal }) => {
    expect(await follow(step, { cwd, env }, signal)).toBeUndefined()
  })
}
