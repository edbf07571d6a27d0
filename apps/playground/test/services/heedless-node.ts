/** A Raft node with a planted bug: it never closes a silent link. */
import { type LiveNodeOptions, runNode } from '@lockstep/cluster'
import { raftLab } from '@lockstep/raft/lab'

const options = JSON.parse(process.argv.pop() ?? '') as LiveNodeOptions
process.argv.push(JSON.stringify({ ...options, silenceMs: Number.MAX_SAFE_INTEGER }))
await runNode(raftLab)
