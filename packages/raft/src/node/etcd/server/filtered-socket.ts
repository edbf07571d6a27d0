import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { AuthorityFilter } from '../wire/authority.ts'

/** Wraps an HTTP/2 socket to rewrite `:authority` into a form that Node's server accepts. */
export function withAuthorityFilter(socket: Socket): Duplex {
  const filter = new AuthorityFilter()
  const duplex = new Duplex({
    read: () => void socket.resume(),
    writev: (writes, done) =>
      void socket.write(Buffer.concat(writes.map(({ chunk }) => chunk as Buffer)), done),
    final: (done) => void socket.end(done),
    destroy: (error, done) => {
      socket.destroy()
      done(error)
    },
  })
  socket.on('data', (chunk: Buffer) => {
    const bytes = filter.push(chunk)
    if (bytes.length > 0 && !duplex.push(bytes)) socket.pause()
  })
  socket.once('close', () => duplex.destroy())
  return duplex.on('error', () => undefined)
}
