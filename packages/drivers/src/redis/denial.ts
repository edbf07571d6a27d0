import { messageOf } from '@lockstep/process/async'

/** Redis 6, Redis 7 and Valkey word it differently, and a hosted server may have removed the command. */
const denial =
  /^NOPERM\b|^ERR .*(?:executing the script can't|ACL failure|unknown (?:\w+ )?command)/i

/** Whether Redis has refused its user a command or a key, also inside of a script. */
export function isRedisDenial(error: unknown): boolean {
  return denial.test(messageOf(error))
}
