import type { RedisDriver } from '@lockstep/drivers'

type Listener = (message: string) => void

/** The listeners of each channel, by connection. */
const listenersByDriver = new WeakMap<RedisDriver, Map<string, Set<Listener>>>()

/**
 * Adds a listener to a channel. A connection has one subscription for each channel, and clients with the
 * same name have the same channel, so they share it.
 */
export function subscribe(redis: RedisDriver, channel: string, listener: Listener): Promise<void> {
  const channels = listenersByDriver.get(redis) ?? new Map<string, Set<Listener>>()
  const listeners = channels.get(channel) ?? new Set()
  listenersByDriver.set(redis, channels.set(channel, listeners.add(listener)))
  return redis.subscribe(channel, (message) => {
    for (const notify of listeners) notify(message)
  })
}

/** Removes a listener. The subscription ends with its last one. */
export async function unsubscribe(
  redis: RedisDriver,
  channel: string,
  listener: Listener,
): Promise<void> {
  const channels = listenersByDriver.get(redis)
  const listeners = channels?.get(channel)
  if (listeners?.delete(listener) !== true || listeners.size > 0) return
  channels?.delete(channel)
  await redis.unsubscribe(channel)
}
