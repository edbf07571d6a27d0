import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Plugin } from 'vite'

/**
 * Stores the default run of every lesson, while the rest of the page is built. The folder is named after a hash of its
 * files, so no cache can give a page the runs of another build. The `html` element has that name.
 */
export function storeLessons(): Plugin {
  let recording: ReturnType<typeof record> | undefined
  const recorded = (): ReturnType<typeof record> => (recording ??= record())
  return {
    name: 'store-lessons',
    apply: 'build',
    // The hooks below report a failure.
    buildStart: () => void recorded().catch(() => {}),
    transformIndexHtml: {
      order: 'post',
      handler: async (html) =>
        html.replace('<html ', `<html data-lessons="${(await recorded()).folder}" `),
    },
    async writeBundle({ dir = '' }) {
      const { folder, files } = await recorded()
      mkdirSync(join(dir, folder), { recursive: true })
      for (const [name, content] of Object.entries(files))
        writeFileSync(join(dir, folder, name), content, 'base64')
    },
  }
}

/** `main.ts` runs in its own process, to read the areas' sources. */
async function record(): Promise<{ folder: string; files: Record<string, string> }> {
  const script = join(import.meta.dirname, 'main.ts')
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--conditions=@lockstep/source', script],
    { maxBuffer: 2 ** 26 },
  )
  const hash = createHash('sha256').update(stdout).digest('hex').slice(0, 12)
  return { folder: `lessons/${hash}/`, files: JSON.parse(stdout) as Record<string, string> }
}
