import { runNode } from '@lockstep/cluster'
import { echoGateway } from './echo-gateway.ts'
import { lab } from './counter.ts'

await runNode(lab, undefined, () => Promise.resolve(echoGateway))
