// Removes a workspace's compiled files before turbo builds and caches them anew. `tsc -b` would keep the output of a
// deleted source, and would skip a changed source with an older timestamp. The page has a task of its own.
import { existsSync, readdirSync } from 'node:fs'
import { rm } from 'node:fs/promises'

for (const name of existsSync('dist') ? readdirSync('dist') : [])
  if (name !== 'page') await rm(`dist/${name}`, { recursive: true })
