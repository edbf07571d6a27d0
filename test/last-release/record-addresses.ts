/** Adds the addresses of the last release's site to those that `apps/site/test/api.test.ts` checks. */
import { execFileSync } from 'node:child_process'
import { globSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { repository } from '../config/base.ts'
import { extractRelease } from './release.ts'

const record = join(repository, 'apps/site/test/released-addresses.txt')

/** Each page that the release's own generator writes, and each anchor of its guides. `test/surface` keeps the API's names. */
function listAddresses(release: string): readonly string[] {
  extractRelease(release)
  symlinkSync(join(repository, 'node_modules'), join(release, 'node_modules'), 'junction')
  execFileSync(process.execPath, ['--conditions=@lockstep/source', 'apps/site/src/main.ts'], {
    cwd: release,
  })
  const site = join(release, 'docs/api')
  return globSync('**/*.html', { cwd: site }).flatMap((file) => {
    const page = file.replaceAll('\\', '/')
    const html = page.startsWith('guides/') ? readFileSync(join(site, file), 'utf8') : ''
    return [page, ...Array.from(html.matchAll(/ id="([^"]+)"/g), ([, id]) => `${page}#${id}`)]
  })
}

const folder = await mkdtemp(join(tmpdir(), 'lockstep-last-release-'))
try {
  const earlier = readFileSync(record, 'utf8').match(/.+/g) ?? []
  const addresses = new Set([...earlier, ...listAddresses(folder)])
  writeFileSync(record, `${[...addresses].toSorted().join('\n')}\n`)
} finally {
  await rm(folder, { recursive: true, force: true })
}
