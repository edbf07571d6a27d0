#!/usr/bin/env node
// npm links only the commands that the installed package itself declares, not those of the packages inside it.
await import('@lockstep/cli/bin/lockstep.js')
