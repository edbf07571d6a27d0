/** Records the build for `lockstep --version`, before the command line is packed alone or with all packages. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { buildAt } from '../apps/cli/src/version.ts'

const root = new URL('..', import.meta.url)
const file = new URL('apps/cli/build.json', root)
const text = `${JSON.stringify(buildAt(root))}\n`
// Another `npm pack` may be reading it.
if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text)
