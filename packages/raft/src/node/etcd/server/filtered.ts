import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { AuthorityFilter } from '../wire/authority.ts'

/** A connection of HTTP/2 as Node's server gets it: with an authority that it accepts. */
export function filtered(socket: Socket): Duplex {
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
