#!/usr/bin/env node
import { existsSync } from 'node:fs'

// An install from a git URL without scripts has neither the build nor the sources.
if (!['../dist/packages', '../apps'].some((path) => existsSync(new URL(path, import.meta.url)))) {
  console.error(
    'lockstep was installed without its build. Install it again without --ignore-scripts, or from a tarball.',
  )
  process.exit(2)
}
// npm links only the commands that the installed package itself declares, not those of the packages inside it.
await import('@lockstep/cli/bin/lockstep.js')
