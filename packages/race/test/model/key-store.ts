/** Redis: strings, lists and sorted sets, with TTLs. */
import { blocked } from './database.ts'

export class KeyStore {
  /** By key, `{ value, expiresAt }`. An entry is replaced and never changed, so a copy of the map is a snapshot. */
  #entries = new Map()
  #clock

  constructor(clock, commands) {
    this.#clock = clock
    for (const command of commands) this.execute(command.split(' '))
  }

  get entries() {
    for (const [key, { expiresAt }] of this.#entries)
      if (expiresAt <= this.#clock.elapsed()) this.#entries.delete(key)
    return this.#entries
  }

  /** Gives what ioredis would, or `blocked`. */
  execute([name, key, ...args]) {
    const { value, expiresAt = Infinity } = this.entries.get(key) ?? {}
    const put = (next, result) => {
      const isEmpty = typeof next === 'object' && Object.keys(next).length === 0
      if (isEmpty) this.#entries.delete(key)
      else this.#entries.set(key, { value: next, expiresAt })
      return result
    }
    const commands = {
      GET: () => value ?? null,
      GETDEL: () => (this.#entries.delete(key) ? value : null),
      KEYS: () => [...this.#entries.keys()].filter((one) => one.startsWith(key.slice(0, -1))),
      EXISTS: () => Number(value !== undefined),
      DEL: () => Number(this.#entries.delete(key)),
      INCR: () => put(String(Number(value ?? 0) + 1), Number(value ?? 0) + 1),
      DECR: () => put(String(Number(value ?? 0) - 1), Number(value ?? 0) - 1),
      PEXPIRE: () => Number(value !== undefined && Boolean(this.#set(key, value, args[0]))),
      SET: () =>
        args.includes('NX') && value !== undefined
          ? null
          : this.#set(key, args[0], args[1] === 'PX' ? args[2] : Infinity),
      LPUSH: () => put([args[0], ...(value ?? [])], (value?.length ?? 0) + 1),
      RPOP: () => (value ? put(value.slice(0, -1), value.at(-1)) : null),
      BRPOP: () => (value ? put(value.slice(0, -1), [key, value.at(-1)]) : blocked),
      // It stands for a job queue's script that has found no job.
      EVAL: () => [0, 0],
      ZADD: () => put({ ...value, [args[1]]: args[0] }, 1),
      ZRANGEBYSCORE: () => Object.keys(value ?? {}).filter((one) => +value[one] <= +args[1]),
      ZREM() {
        const { [args[0]]: score, ...rest } = value ?? {}
        return put(rest, Number(score !== undefined))
      },
    }
    return commands[name]()
  }

  expiring(ttlMsMax) {
    const isSoon = ({ expiresAt }) =>
      expiresAt < Infinity && expiresAt - this.#clock.elapsed() <= ttlMsMax
    return [...this.entries].flatMap(([key, entry]) => (isSoon(entry) ? [key] : []))
  }

  #set(key, value, ttlMs) {
    this.#entries.set(key, { value, expiresAt: this.#clock.elapsed() + Number(ttlMs) })
    return 'OK'
  }
}
