import { DriverError } from './driver-error.ts'

/** Sends a request. `fetchVersion` resolves with an empty string, or rejects, if the server hides its version. */
export type VersionGuard = <Reply>(
  fetchVersion: () => Promise<string>,
  request: () => Promise<Reply>,
) => Promise<Reply>

/**
 * Checks a server's version before the first request, and rejects an old one with `unsupported-server`. A
 * server that hides its version passes, and is not checked again once it has served a request.
 */
export function versionGuard(product: string, oldest: string): VersionGuard {
  let hasPassed = false
  let pending: Promise<string> | undefined
  const checked: VersionGuard = async (fetchVersion, request) => {
    pending ??= fetchVersion()
      .catch(() => '')
      .finally(() => (pending = undefined))
    const version = await pending
    if (/^\d/.test(version) && version.localeCompare(oldest, 'en', { numeric: true }) < 0) {
      const text = `Lockstep needs ${product} ${oldest} or later, but the server has version ${version}`
      throw new DriverError('unsupported-server', text)
    }
    hasPassed ||= version !== ''
    const reply = await request()
    hasPassed = true
    return reply
  }
  return (fetchVersion, request) => (hasPassed ? request() : checked(fetchVersion, request))
}
