/** A reply of Redis. `null` stands for nothing, such as a missing key. */
export type RedisReply = string | number | null | readonly RedisReply[]

/** Sends one command. After a rejection, it may or may not have been executed. */
export type Redis = (...command: readonly string[]) => Promise<RedisReply>

/** The keys of the sale. */
export const keys = { counter: 'stock', buyers: 'buyers', stream: 'orders' } as const
