import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Plugin } from 'vite'

/** Gives the worker the modules that `describe.ts` makes. That runs in its own process, to read the areas' sources. */
export function splitAreas(): Plugin {
  const script = join(import.meta.dirname, 'describe.ts')
  const printed = execFileSync(process.execPath, ['--conditions=@lockstep/source', script], {
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  })
  const modules = new Map(Object.entries(JSON.parse(printed) as Record<string, string>))
  return {
    name: 'split-areas',
    resolveId: {
      filter: { id: /^virtual:/ },
      handler: (id) => (modules.has(id) ? `\0${id}` : undefined),
    },
    load: { filter: { id: /virtual:/ }, handler: (id) => modules.get(id.slice(1)) },
  }
}
