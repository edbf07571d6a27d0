import { DriverError } from './driver-error.ts'

/** Sends a request. `askVersion` resolves with an empty text, or rejects, if the server does not tell. */
export type VersionGuard = <Reply>(
  askVersion: () => Promise<string>,
  request: () => Promise<Reply>,
) => Promise<Reply>

/**
 * Asks a server for its version before the first request, and refuses an old one with `unsupported-server`.
 * A server that does not tell passes, and is not asked again once it has served a request.
 */
export function versionGuard(product: string, oldest: string): VersionGuard {
  let hasPassed = false
  let asking: Promise<string> | undefined
  const checked: VersionGuard = async (askVersion, request) => {
    asking ??= askVersion()
      .catch(() => '')
      .finally(() => (asking = undefined))
    const version = await asking
    if (/^\d/.test(version) && version.localeCompare(oldest, 'en', { numeric: true }) < 0) {
      const text = `Lockstep needs ${product} ${oldest} or later, but the server has version ${version}`
      throw new DriverError('unsupported-server', text)
    }
    hasPassed ||= version !== ''
    const reply = await request()
    hasPassed = true
    return reply
  }
  return (askVersion, request) => (hasPassed ? request() : checked(askVersion, request))
}
