import { startNode } from '../../src/index.ts'
import { counter } from '../counter.ts'

/** Runs a counter in its own OS process. Prints its address, and ends when its parent ends. */
const [directory = ''] = process.argv.slice(2)
const node = await startNode({
  id: 'n1',
  cluster: 'test',
  directory,
  build: counter,
  segmentBytes: 1 << 14,
})
process.on('disconnect', () => process.exit())
process.send?.(node.url)
