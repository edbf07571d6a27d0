/** Serves the echo on a free port, which it sends to its parent. It answers each message with its peak memory in KiB. */
import { type AddressInfo, createServer } from 'node:net'
import { ownServer } from '../../http2/echo.ts'

const server = createServer((socket) => ownServer(socket.on('error', () => {})))
server.listen(0, '127.0.0.1', () => process.send?.((server.address() as AddressInfo).port))
process.on('message', () => process.send?.(process.resourceUsage().maxRSS))
process.on('disconnect', () => process.exit())
