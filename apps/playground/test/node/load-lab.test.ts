import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inDirectory } from '@lockstep/servers'
import { expect, test } from 'vitest'
import { loadLab } from '../../src/node/load-lab.ts'

const named = (name: string): string =>
  `export default { name: '${name}', processes() {}, client() {}, judges: [] }`

test.for<readonly [what: string, text: string | undefined, says: string]>([
  ['is missing', undefined, 'no such file'],
  ['throws', "throw new Error('not today')", 'not today'],
  ['exports no lab', 'export default 1', 'export default defineLab'],
  ['takes the name of an area', named('raft'), 'another name'],
  ['has a path as its name', named('../up'), 'letters, digits'],
  ['has no scenario', named('mine'), 'scenario: expected'],
])('the file of a lab that %s is refused with the reason', async ([, text, says]) => {
  await inDirectory(async (directory) => {
    const file = join(directory, 'lab.mjs')
    if (text !== undefined) await writeFile(file, text)
    await expect(loadLab(file)).rejects.toMatchObject({
      code: 'bad-lab',
      message: expect.stringContaining(says),
    })
  })
})
