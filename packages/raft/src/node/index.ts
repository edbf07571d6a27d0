export { connectRaft, type ConnectRaftOptions, type RaftConnection } from './connect-raft.ts'
export type { RunningRaft } from './running-raft.ts'
export { type MachineNodeOptions, startRaft, type StartRaftOptions } from './start-raft.ts'
