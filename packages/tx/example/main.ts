/** Buys in each of the four modes, from three embedded databases: once with too little money, once with enough. */
import { Coordinator } from '@lockstep/tx'
import { embeddedShop } from './embedded.ts'
import { buy } from './shop.ts'

await using embedded = await embeddedShop()
const { resources, state, log } = embedded
await using coordinator = await Coordinator.open({ name: 'shop', resources, log })
for (const mode of ['xa', 'at', 'tcc', 'saga'] as const) {
  for (const price of [500, 5]) {
    const end = await buy(coordinator, mode, { id: `${mode} ${price}`, count: 2, price }).then(
      () => 'committed',
      () => 'rolled back',
    )
    console.log(`${mode}, 2 articles at ${price}: ${end}`, JSON.stringify(await state()))
  }
}
