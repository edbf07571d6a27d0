/** The program of one live node: `main.ts LAB`. Its supervisor adds which node it is. */
import { runNode } from '@lockstep/cluster'
import { gateways } from './gateways.ts'
import { reloadLab } from './load-lab.ts'

const lab = await reloadLab(process.argv[2] ?? '')
await runNode(lab, undefined, gateways.get(lab.name))
