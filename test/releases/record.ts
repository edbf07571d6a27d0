/** Lets a release write its fixtures: `record.ts NAME FOLDER [FORMAT ...]`. The README has the steps. */
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { inDirectory } from '@lockstep/servers'
import { filesIn, fixturePath, putFiles, writeFixture } from './fixture.ts'
import { asJson, has, type Version } from './format.ts'
import { formats } from './formats.ts'

const [name, folder, ...chosen] = process.argv.slice(2)
if (name === undefined || folder === undefined) {
  throw new Error('name the release, and the folder in which it is unpacked')
}
const root = resolve(folder)
const fromRelease = createRequire(join(root, 'package.json'))
const release: Version = {
  root,
  load(specifier) {
    const file = fromRelease.resolve(specifier)
    if (!file.startsWith(root)) throw new Error(`${specifier} is not the release's own: ${file}`)
    return import(pathToFileURL(file).href)
  },
}

for (const format of formats) {
  if (!has(release, format.needs) || (chosen.length > 0 && !chosen.includes(format.name))) continue
  const files = await inDirectory(async (directory) => {
    await format.write(release, directory)
    return filesIn(directory)
  })
  const found = await inDirectory(async (directory) => {
    await putFiles(files, directory)
    return asJson(await format.read(release, directory))
  })
  await writeFixture(fixturePath(name, format.name), { files, found })
  console.log(`recorded ${format.name}`)
}
// Some examples are of work that was cut off, and still wait for its end.
process.exit(0)
