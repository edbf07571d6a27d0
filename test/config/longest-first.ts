import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** Short files that take minutes. */
const longest = /\/(all-in-one|chaos|live-lessons|race-designs|race-shop)\.test\.ts$/

/** In a fresh clone, Vitest starts the largest files first. These would start last, and leave the other workers idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    // Several of them at once would slow each other's servers down, so other files go between them.
    const rest = sorted.filter(({ moduleId }) => !longest.test(moduleId))
    const first = sorted.filter(({ moduleId }) => longest.test(moduleId))
    return [...first.flatMap((file) => [file, ...rest.splice(0, 6)]), ...rest]
  }
}
