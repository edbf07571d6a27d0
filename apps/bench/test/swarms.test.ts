import { labNamed } from '@lockstep/playground/areas'
import { swarm, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { benchSwarms } from '../src/swarms.ts'

const lab = labNamed('idgen')

test('a row counts the steps of one whole swarm', async () => {
  const { steps } = await swarm(lab, swarmScenario(lab, []), { firstSeed: 1, runs: 2 })
  expect(await benchSwarms([lab], { runs: 2, rounds: 1 })).toMatchObject([
    { name: 'swarm of idgen', runs: 2, steps },
  ])
})

test('a swarm that ends early gets no figure', async () => {
  const judge = () => ({ is: 'violated', by: 'planted', text: 'planted' })
  const broken = { ...lab, judges: [{ name: 'planted', judge }] }
  await expect(benchSwarms([broken], { runs: 2, rounds: 1 })).rejects.toThrow('has failed: planted')
})
