import { Pool } from 'pg'

/**
 * Opens a pool whose server may stop or be killed. Idle connections then report an error. They can
 * do so after `end` too, because `end` resolves before their sockets are closed.
 */
export function openPool(connectionString: string): Pool {
  return new Pool({ connectionString, max: 16 }).on('error', () => undefined)
}
