/** The lab of the framework: the sequence diagrams of Spring and MyBatis, traced from the running code. */
import type { words as patternWords, TracedExperiment } from '@lockstep/patterns/lab'
import { advice } from './lab/experiments/advice.ts'
import { caches } from './lab/experiments/caches.ts'
import { configuration } from './lab/experiments/configuration.ts'
import { container } from './lab/experiments/container.ts'
import { dispatch } from './lab/experiments/dispatch.ts'
import { lifetimes } from './lab/experiments/lifetimes.ts'
import { patterns } from './lab/experiments/patterns.ts'
import { transactions } from './lab/experiments/transactions.ts'
import { en } from './lab/words/en.ts'
import { zh } from './lab/words/zh.ts'
import { phrases } from './lab/words/zh/phrases.ts'

/** All experiments, in the order for a newcomer. `trace` of `@lockstep/patterns/lab` runs them. */
export const experiments: readonly TracedExperiment[] = [
  ...container,
  ...lifetimes,
  ...configuration,
  ...advice,
  transactions,
  ...dispatch,
  ...caches,
  ...patterns,
]

/** What the experiments say to people, by language. */
export const words: typeof patternWords = {
  en: { experiments: en },
  zh: { experiments: zh, phrases },
}
