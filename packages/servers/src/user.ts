import { runToEnd } from './run-to-end.ts'

/** Returns whether this process is root. PostgreSQL and MariaDB refuse to run as root. */
export function isRoot(): boolean {
  return process.getuid?.() === 0
}

/** Returns the uid and gid of a user on this machine. Rejects if the user does not exist. */
export async function userNamed(name: string): Promise<{ uid: number; gid: number }> {
  const [uid, gid] = await Promise.all(['-u', '-g'].map((which) => runToEnd('id', [which, name])))
  return { uid: Number(uid), gid: Number(gid) }
}
