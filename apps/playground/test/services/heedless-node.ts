/** A node of Raft with a planted mistake: it never gives up a silent link. */
import { type LiveNodeOptions, runNode } from '@lockstep/cluster'
import { raftLab } from '@lockstep/raft/lab'

const options = JSON.parse(process.argv.pop() ?? '') as LiveNodeOptions
process.argv.push(JSON.stringify({ ...options, silenceMs: Number.MAX_SAFE_INTEGER }))
await runNode(raftLab)
