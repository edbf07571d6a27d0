import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'

/** In MySQL's protocol, a result set begins with a packet that has only the number of its columns. */
const oneColumn = Buffer.from([1, 0, 0, 1, 1])

/** A proxy for MySQL that can delay the result of a read, so that a test acts between that read and its write. */
export async function startReadHolder(database: string) {
  const url = new URL(database)
  const port = Number(url.port)
  let awaited: { column: string; resolve: (deliver: () => void) => void } | undefined
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port, noDelay: true })
    client.on('error', () => {}).on('close', () => server.destroy())
    server.on('error', () => {}).on('close', () => client.destroy())
    client.pipe(server)
    server.on('data', (bytes: Buffer) => {
      if (awaited && bytes.indexOf(oneColumn) === 0 && bytes.includes(awaited.column)) {
        client.cork()
        awaited.resolve(() => client.uncork())
        awaited = undefined
      }
      client.write(bytes)
    })
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  url.port = String((proxy.address() as AddressInfo).port)
  return {
    url: url.href,
    /** Waits for the next result that has only this column, and resolves with the function that delivers it. */
    holdNext: (column: string) =>
      new Promise<() => void>((resolve) => {
        awaited = { column, resolve }
      }),
    close: () => once(proxy.close(), 'close'),
  }
}
