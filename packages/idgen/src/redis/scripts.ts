/**
 * The scripts that run in Redis. Each day of a name has its own key with the counter. The state of
 * a name is a hash:
 *
 * | field | content |
 * |---|---|
 * | `run` | the server process on which the counters are known to be complete |
 * | `born` | when this hash was created; an eviction or a flush changes it |
 * | `era` | the generation of the floor in which this was found |
 * | `day` | the last day for which ids were taken |
 * | `last` | the counter of that day |
 */

/**
 * Each server process of Redis has its own `run_id`. After a restart or on another replica it is
 * different.
 */
const runOfServer = `local run = string.match(redis.call('INFO', 'server'), 'run_id:(%x+)')`

/** Identifies this hash on this server process. A hash recreated after data loss has a different identity. */
const identity = `${runOfServer}
local state = redis.call('HMGET', KEYS[1], 'run', 'era', 'day', 'last', 'born')
if not state[5] then
  state[5] = table.concat(redis.call('TIME'), '.')
  redis.call('HSET', KEYS[1], 'born', state[5])
end
local identity = run .. ' ' .. state[5]`

/**
 * Allocates ids of a day. Keys: the state, the counter of the day.
 *
 * Arguments:
 *
 * 1. the day
 * 2. the number of ids
 * 3. the highest number of a day
 * 4. the seconds that a counter is kept
 * 5. the last number of this day that the caller knows
 * 6. the era of that number
 *
 * Replies:
 *
 * - `taken` with the last number, the era and the identity of the state
 * - `unknown` with that identity, if the counter may have lost writes
 * - `later` with the current day, if other callers are already in a later one
 * - `exhausted` if the day has too few numbers left
 */
export const take: string = `${identity}
if state[1] ~= run then return {'unknown', identity} end
if tonumber(state[3]) > tonumber(ARGV[1]) then return {'later', state[3]} end
local counter = redis.call('GET', KEYS[2]) or '0'
if counter ~= (state[3] == ARGV[1] and state[4] or '0') then return {'unknown', identity} end
if state[2] == ARGV[6] and tonumber(counter) < tonumber(ARGV[5]) then return {'unknown', identity} end
if tonumber(counter) + tonumber(ARGV[2]) > tonumber(ARGV[3]) then return {'exhausted'} end
local last = string.format('%.0f', redis.call('INCRBY', KEYS[2], ARGV[2]))
redis.call('EXPIRE', KEYS[2], ARGV[4])
redis.call('HSET', KEYS[1], 'day', ARGV[1], 'last', last)
return {'taken', last, state[2], identity}`

/**
 * Sets up a counter in a new era. Does nothing if a later era is already set up, or if the state is no longer
 * the one that the caller saw. A client resends a script after reconnecting, and that must not rewind a
 * counter that was used and lost meanwhile.
 *
 * Keys: the state, the counter of the day.
 *
 * Arguments: the day, the era, the number before the first new one, the seconds that a counter is kept, the
 * identity of the state.
 */
export const adopt: string = `${identity}
if identity ~= ARGV[5] or tonumber(state[2] or 0) >= tonumber(ARGV[2]) then return {'late'} end
redis.call('SET', KEYS[2], ARGV[3], 'EX', ARGV[4])
redis.call('HSET', KEYS[1], 'run', run, 'era', ARGV[2], 'day', ARGV[1], 'last', ARGV[3])
return {'adopted'}`
