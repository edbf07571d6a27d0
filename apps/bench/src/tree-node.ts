/** One server of the tree. It loads no other area, because that would count as its memory. */
import { runNode } from '@lockstep/cluster'
import { treeLab } from '@lockstep/zab/tree-lab'

await runNode(treeLab)
