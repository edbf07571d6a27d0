/** Servers and clients for Node applications. */
export { type ConnectTreeOptions, connectTree } from './connect.ts'
export type { RunningZab } from './running-zab.ts'
export { type MachineNodeOptions, startZab, type StartZabOptions } from './start-zab.ts'
