import { probe } from '../probe.ts'
import { findProgram } from '../find-program.ts'
import type { ServerProgram } from '../server-program.ts'

/** Redis that syncs its AOF before it replies. With the setting `appendonly: 'no'` it loses everything in a restart. */
export const redis: ServerProgram = {
  ports: 1,
  remedy: 'On Debian, install redis-server.',
  stopSignal: 'SIGTERM',
  find: () => [findProgram('redis-server')],
  command: async ({ directory, ports: [port], settings }) => ({
    file: findProgram('redis-server') ?? 'redis-server',
    arguments: Object.entries({
      bind: '127.0.0.1',
      port: String(port),
      dir: directory,
      save: '',
      appendonly: 'yes',
      appendfsync: 'always',
      ...settings,
    }).flatMap(([name, value]) => [`--${name}`, value]),
  }),
  url: (port) => `redis://127.0.0.1:${port}`,
  // Redis replies -LOADING while it loads its AOF.
  isUp: (port) => probe(port, 'PING\r\n', (received) => received.toString().startsWith('+PONG')),
}
