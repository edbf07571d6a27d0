import { lockDirectory } from '../../src/wal/lock.ts'

/** Takes the directories of its arguments, and keeps them until it is killed. */
for (const directory of process.argv.slice(2)) await lockDirectory(directory)
process.on('disconnect', () => process.exit())
process.send?.('locked')
