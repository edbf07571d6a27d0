import { join } from 'node:path'
import type { Format, Version } from '../format.ts'

const source = 'packages/lock/src/node/fence/token-log.ts'

interface Tokens {
  highest(resource: string): number
  raise(resource: string, token: number): Promise<void>
  close(): Promise<void>
}

async function open(version: Version, directory: string): Promise<Tokens> {
  type Module = { TokenLog: { open(directory: string): Promise<Tokens> } }
  return (await version.load<Module>(join(version.root, source))).TokenLog.open(directory)
}

/** The fencing tokens that an `HttpFence` has seen. */
export const fence: Format = {
  name: 'fence',
  needs: source,
  async write(version, directory) {
    const tokens = await open(version, directory)
    await tokens.raise('stock', 3)
    await tokens.raise('订单', 2 ** 40)
    await tokens.raise('stock', 9)
    await tokens.close()
  },
  async read(version, directory) {
    const tokens = await open(version, directory)
    const highest = ['stock', '订单'].map((resource) => tokens.highest(resource))
    await tokens.close()
    return highest
  },
}
