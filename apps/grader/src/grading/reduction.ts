import type { Scenario } from '@lockstep/sim'

/**
 * Removes ever smaller chunks of a scenario's faults and operations, while it still fails. Unlike `shrink`, it
 * keeps all times and settings, so the steps at which the remaining faults aim stay where they are.
 */
export async function withoutNeedless(
  scenario: Scenario,
  runsMax: number,
  fails: (smaller: Scenario) => Promise<boolean>,
): Promise<Scenario> {
  const { work, faults } = scenario
  if ('clients' in work || 'kinds' in faults) return scenario
  let runs = 0
  const reduce = async <Element>(
    all: readonly Element[],
    runsLimit: number,
    scenarioOf: (kept: readonly Element[]) => Scenario,
  ): Promise<readonly Element[]> => {
    let kept = all
    for (let size = all.length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let end = kept.length; end > 0 && runs < runsLimit; end -= size) {
        const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)]
        runs++
        if (await fails(scenarioOf(rest))) kept = rest
      }
    }
    return kept
  }
  const needed = await reduce(faults, 0.75 * runsMax, (kept) => ({ ...scenario, faults: kept }))
  const withScript = (script: typeof work.script): Scenario => ({
    ...scenario,
    faults: needed,
    work: { ...work, script },
  })
  return withScript(await reduce(work.script, Math.min(runsMax, runs + 30), withScript))
}
