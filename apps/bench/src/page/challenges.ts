import type { Playground } from '@lockstep/playground/browser'
import { answers } from '@lockstep/playground/challenge-answers'

/** How long users wait from pressing Try to one kind of result. */
export interface GradingLatency {
  readonly outcome: 'counterexample' | 'first answer'
  readonly medianMs: number
  readonly slowest: string
  readonly slowestMs: number
}

/** Below this `measureMs`, the run is a smoke test and measures only the first challenge. */
const smokeTestMsMax = 500

/**
 * Grades a plausible wrong answer and then the solution of each challenge. Try is pressed as soon as the
 * editor is there, so the first wait includes the start of the sandbox. The solution's wait ends when the extended search begins.
 */
export async function measureChallenges(
  playground: Playground,
  measureMs: number,
): Promise<readonly GradingLatency[]> {
  const times: {
    readonly id: string
    readonly counterexample: number
    readonly 'first answer': number
  }[] = []
  for (const { id, tempting } of measureMs < smokeTestMsMax ? answers.slice(0, 1) : answers) {
    const { page } = await playground.open(`?session=worker&challenge=${id}`)
    const waitFor = async (selector: string): Promise<number> => {
      const began = performance.now()
      await page.getByTestId('try').click()
      await page.locator(selector).waitFor()
      return performance.now() - began
    }
    await page.locator('.cm-content').fill(tempting.code)
    const counterexample = await waitFor('.replay .pictures')
    await page.getByTestId('solution').click()
    times.push({
      id,
      counterexample,
      'first answer': await waitFor('[data-interim="searching"], [data-result="passed"]'),
    })
    await page.close()
  }
  return (['counterexample', 'first answer'] as const).map((outcome) => {
    const sorted = times.toSorted((a, b) => a[outcome] - b[outcome])
    return {
      outcome,
      medianMs: sorted[Math.floor(sorted.length / 2)]?.[outcome] ?? Number.NaN,
      slowest: sorted.at(-1)?.id ?? '',
      slowestMs: sorted.at(-1)?.[outcome] ?? Number.NaN,
    }
  })
}
