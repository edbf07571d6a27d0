import { makeLiveDirectory } from '../../src/live/directory.ts'

/** Makes the directory of a live cluster, reports its path, and waits to be killed. */
const { path } = await makeLiveDirectory()
process.on('disconnect', () => process.exit())
process.send?.(path)
