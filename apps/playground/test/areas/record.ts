import { writeFileSync } from 'node:fs'
import { lists, sourceUrl } from './lists.ts'

for (const [path, contents] of Object.entries(lists))
  writeFileSync(new URL(path, sourceUrl), contents)
