import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import type { Format, Version } from '../format.ts'

type Idgen = typeof import('@lockstep/idgen')

/** How the first release created its tables. */
interface FirstRelease {
  createSequence?(of: object, options: object): Promise<void>
  createSegments?(of: object, tag: string, options: object): Promise<void>
}

/** A time in the past, so that no clock is behind the marks. */
const markMs = Date.UTC(2025, 0, 1)

async function open(version: Version, directory: string) {
  const idgen = await version.load<Idgen>('@lockstep/idgen')
  const files = await version.load<typeof import('@lockstep/idgen/node')>('@lockstep/idgen/node')
  const client = new DatabaseSync(join(directory, 'ids.db'))
  const database = idgen.sqliteDatabase(client)
  return {
    idgen,
    client,
    database,
    leases: new idgen.SqlWorkerLeases({ database, workers: 1 }),
    registry: new idgen.SqlWorkerRegistry({ database }),
    sequence: new idgen.DatabaseSequence({ database, name: 'orders' }),
    segments: new idgen.SqlSegmentStore({ database }),
    mark: new files.FileMark(join(directory, 'mark')),
    memory: new files.FileWorkerMemory(join(directory, 'memory')),
  }
}

/** The tables and files that keep ids from repeating. */
export const ids: Format = {
  name: 'ids',
  needs: 'packages/idgen',
  async write(version, directory) {
    const { idgen, client, database, leases, registry, sequence, segments, mark, memory } =
      await open(version, directory)
    const first = await version.load<FirstRelease>('@lockstep/idgen')
    await leases.create()
    await registry.create()
    await (first.createSequence?.({ database, name: 'orders' }, { start: 500n }) ??
      sequence.create({ start: 500n }))
    await (first.createSegments?.({ database }, 'orders', { step: 10 }) ??
      segments.create('orders', { step: 10 }))
    const lent = await leases.lend()
    await lent?.mark.save(markMs)
    await lent?.release()
    await registry.register('first')
    const { workerId } = await registry.register('second')
    await memory.save({ node: 'second', workerId, markMs })
    await sequence.nextBatch(3)
    await new idgen.SegmentIds({ store: segments, tag: 'orders' }).next()
    await mark.save(markMs + 1)
    client.close()
  },
  async read(version, directory) {
    const { idgen, client, leases, registry, sequence, segments, mark, memory } = await open(
      version,
      directory,
    )
    try {
      return {
        leaseMark: await (await leases.lend())?.mark.load(),
        registered: [await registry.register('second'), await registry.register('third')],
        remembered: await memory.load(),
        sequence: await sequence.next(),
        segment: await new idgen.SegmentIds({ store: segments, tag: 'orders' }).next(),
        mark: await mark.load(),
      }
    } finally {
      client.close()
    }
  },
}
