/** Plants small mistakes in a folder, and prints those that no test notices: `mutants.ts [folder]`. */
import { Stryker } from '@stryker-mutator/core'

const folder = process.argv[2] ?? 'packages'
await new Stryker({ mutate: [`${folder}/**/*.ts`, '!**/test/**'] }).runMutationTest()
