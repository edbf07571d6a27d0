/** The entry point of a live node: `main.ts LAB`. The supervisor supplies the node's identity. */
import { runNode } from '@lockstep/cluster'
import { gateways } from './gateways.ts'
import { reloadLab } from './load-lab.ts'

const lab = await reloadLab(process.argv[2] ?? '')
await runNode(lab, undefined, gateways.get(lab.name))
