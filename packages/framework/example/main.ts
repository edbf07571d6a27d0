/** Starts the shop on a free port, and prints its address. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { ApplicationContext, WorkScope } from '@lockstep/framework/ioc'
import { DispatcherServlet } from '@lockstep/framework/mvc'
import { requestListener } from '@lockstep/framework/node'
import { teaShop } from './shop.ts'

const request = new WorkScope()
await using context = new ApplicationContext({ imports: [teaShop], scopes: { request } })
await context.refresh()

const servlet = context.getBean(DispatcherServlet)
await using server = createServer(requestListener(servlet, { around: (work) => request.run(work) }))
await once(server.listen(0, '127.0.0.1'), 'listening')
const interrupted = once(process, 'SIGINT')
console.log(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
await interrupted
server.closeAllConnections()
