import { join } from 'node:path'
import { answers } from '../answer.ts'
import { findProgram } from '../find-program.ts'
import { runToEnd } from '../run-to-end.ts'
import { isRoot } from '../user.ts'
import type { ServerPlace, ServerProgram } from '../server-program.ts'

/** A starting server removes all temporary tables in its `tmpdir`, also those of other servers. */
const folders = ({ directory }: ServerPlace): readonly string[] => [
  `--datadir=${join(directory, 'data')}`,
  `--tmpdir=${directory}`,
]
/** MariaDB refuses to run as root without this option. */
const asRoot = (): readonly string[] => (isRoot() ? ['--user=root'] : [])
const installer = (): string | undefined => findProgram('mariadb-install-db')
const server = (): string | undefined => findProgram('mariadbd', ['/usr/sbin'])

/** MariaDB with a database `test` and a user `root` without a password. */
export const mariadb: ServerProgram = {
  ports: 1,
  remedy: 'On Debian, install mariadb-server.',
  stopSignal: 'SIGTERM',
  find: () => [installer(), server()],
  prepare: async (place) => {
    const method = '--auth-root-authentication-method=normal'
    await runToEnd(
      installer() ?? 'mariadb-install-db',
      [['--no-defaults', ...folders(place), method, '--skip-name-resolve'], asRoot()].flat(),
    )
  },
  command: async (place) => ({
    file: server() ?? 'mariadbd',
    arguments: [
      ['--no-defaults', ...folders(place), `--port=${place.ports[0]}`, '--bind-address=127.0.0.1'],
      [`--socket=${join(place.directory, 'socket')}`, '--skip-name-resolve'],
      asRoot(),
      Object.entries(place.settings).map(([name, value]) => `--${name}=${value}`),
    ].flat(),
  }),
  url: (port) => `mysql://root@127.0.0.1:${port}/test`,
  // The server speaks first: three bytes of length, one byte of sequence, and version 10 of the
  // protocol.
  isUp: (port) => answers(port, '', (heard) => heard.length > 5 && heard[4] === 10),
}
