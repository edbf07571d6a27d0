import { hasServer } from '@lockstep/servers'
import { expect, test } from 'vitest'
import type { OutsideProject } from '../outside-project.ts'

/** The README's first step with `lockstep race`, in a project that has installed Lockstep. */
export function installedRaceCase(project: OutsideProject): void {
  test.runIf(hasServer('mariadb'))("finds the race in the example's Java service", async () => {
    const race = (...args: readonly string[]) =>
      project.run('node_modules/.bin/lockstep', 'race', ...args)
    await race('--example', 'shop')
    await expect(race('shop/race.json', '--json')).rejects.toMatchObject({
      cause: { code: 1, stdout: /"verdict": ?"violated"/ },
    })
  })
}
