/** The program of one live node: `main.ts LAB`. Its supervisor adds which node it is. */
import { runNode } from '@lockstep/cluster'
import type { Lab } from '@lockstep/sim'

/** The two stores load no other area. That would cost a node 25 MB, and time in each collection. */
async function labOf(nameOrFile: string): Promise<Lab> {
  if (nameOrFile === 'raft') return (await import('@lockstep/raft/lab')).raftLab
  if (nameOrFile === 'zk') return (await import('@lockstep/zab/tree-lab')).treeLab
  return (await import('./load-lab.ts')).loadLab(nameOrFile)
}

await runNode(await labOf(process.argv[2] ?? ''))
