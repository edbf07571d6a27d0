import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findProgramIn } from '../find-program.ts'
import { runToEnd } from '../run-to-end.ts'
import type { ServerConfig, ServerProgram } from '../server-program.ts'
import { commonOptions, mariadb, serverOptions } from './mariadb.ts'

const folder = process.env['LOCKSTEP_MYSQL_BIN'] ?? ''
const server = (): string | undefined => findProgramIn('mysqld', [folder])
const startFile = ({ directory }: ServerConfig): string => join(directory, 'start.sql')

/** Whether MySQL takes the place of MariaDB, because `LOCKSTEP_MYSQL_BIN` names its folder. */
export const usesMysql: boolean = folder !== ''

/** MySQL with the database and the user that MariaDB has. */
export const mysql: ServerProgram = {
  ...mariadb,
  remedy: 'LOCKSTEP_MYSQL_BIN must name the folder of mysqld.',
  find: () => [server()],
  prepare: async (config) => {
    await runToEnd(server() ?? 'mysqld', [...commonOptions(config), '--initialize-insecure'])
    await writeFile(startFile(config), 'create database if not exists test;\n')
  },
  command: async (config) => ({
    file: server() ?? 'mysqld',
    // The X plugin would listen on a fixed port of every address.
    arguments: [...serverOptions(config), '--mysqlx=OFF', `--init-file=${startFile(config)}`],
  }),
}
