import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Format } from '../format.ts'

const source = 'apps/playground/src/page/browser-storage/progress-file.ts'

interface Module {
  progressText(progress: object): string
  readProgress(text: string): unknown
}

/** A learner's exported progress. The browser's storage has the review dates in the same form. */
export const progress: Format = {
  name: 'progress',
  needs: source,
  async write(version, directory) {
    const text = (await version.load<Module>(join(version.root, source))).progressText({
      finished: ['lock-pause'],
      right: ['quorum'],
      wrong: ['fencing'],
      schedule: {
        quorum: { day: '2026-12-30', streak: 2 },
        fencing: { day: '2026-12-31', streak: 0 },
      },
    })
    await writeFile(join(directory, 'progress.json'), text)
  },
  async read(version, directory) {
    const text = await readFile(join(directory, 'progress.json'), 'utf8')
    return (await version.load<Module>(join(version.root, source))).readProgress(text)
  },
}
