import { fc, test } from '@fast-check/vitest'
import { encodeLink } from '@lockstep/sim'
import { pasting } from '@lockstep/testing/pasting'
import { expect } from 'vitest'
import { resolveTarget } from '../src/target.ts'

const { scenario } = await resolveTarget('raft-election', undefined)
const edited = encodeLink({ ...scenario, seed: 77 })
const watches = String(new URLSearchParams({ watches: '[["\'#\'",true]]' }))

const links = fc.constantFrom<readonly [link: string, seed: number]>(
  ['?experiment=raft-election', scenario.seed],
  ['?experiment=raft-election&view=lab#&versus=lesson', scenario.seed],
  [`?experiment=raft-election&${watches}`, scenario.seed],
  [`#${edited}`, 77],
  [`?experiment=raft-election&${watches}#${edited}&versus=lesson`, 77],
)

test.prop([links, fc.constantFrom('', '<', '（', 'Seen this? '), pasting])(
  'a pasted link is the target that the page opens',
  async ([link, seed], before, paste) => {
    const target = await resolveTarget(before + paste(`http://localhost/${link}`), undefined)
    expect(target.scenario).toMatchObject({ lab: 'raft', seed })
  },
)
