import { expect, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { lazyLabs } from '../../src/node/lazy-labs.ts'

test.for(lazyLabs)(
  '$name loads the lab that is registered under that name',
  async ({ name, load }) => {
    expect(await load()).toBe(labNamed(name))
  },
)
