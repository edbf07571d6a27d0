import { messageOf } from '@lockstep/process/async'

const grant = 'GRANT TRIGGER ON <database>.* TO <account>'
const asOwner = 'make this call once with an account that may'

/** By the server's error number. */
const remedies: ReadonlyMap<unknown, string> = new Map([
  // ER_TABLEACCESS_DENIED_ERROR. MySQL hides the triggers from such an account, so they seem to be missing.
  [
    1142,
    `AT needs the TRIGGER privilege, to change its triggers and in MySQL even to see them. Run: ${grant}`,
  ],
  // ER_SPECIFIC_ACCESS_DENIED_ERROR
  [1227, `this account may not replace the triggers of another one, so ${asOwner}`],
  // ER_BINLOG_CREATE_ROUTINE_NEED_SUPER. The server checks this first, so it can hide the missing privilege.
  [
    1419,
    `with the binary log on, only an account with SUPER may change triggers. Set log_bin_trust_function_creators = 1, or ${asOwner}. If the triggers exist but this account cannot see them, run: ${grant}`,
  ],
])

/** What to do if a change of triggers has failed for a missing right. `undefined` for every other error. */
export function remedyFor(error: unknown): string | undefined {
  const remedy = remedies.get(Reflect.get(Object(error), 'errno'))
  return remedy && `${remedy} (${messageOf(error)})`
}
