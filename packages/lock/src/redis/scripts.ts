/**
 * The scripts that run in Redis. A lock is one key, so each script reads once and writes once:
 *
 *     1767225600310000                  the newest token
 *     a/1 1767225610310 1|              each holder: name, expiry in ms, the most holders that it allows
 *     b/1 1767225610330 1 1             after the bar, each waiter: the same, and its position
 *     c/4 1767225610350 1 2
 *
 * A release hands the lock to the first waiter, and tells it the token. The lock expires when the queue entry
 * would have, so the waiter knows its validity without another request. If its next request comes after the
 * entry or that lock has expired, it names its position and returns to it.
 *
 * A master of Redlock gets two more keys, see `quarantine`. It only wakes the first waiter, who must count votes.
 *
 * Every script gets five arguments: the requester's holder ID (`asker`), its TTL in milliseconds, the most
 * holders that it allows, the prefix of each client's channel, and '1' if Redis evicts keys that expire. A
 * request omits trailing arguments that equal the `defaultArguments`. Numbers are formatted with `%.0f`, because
 * Lua would write large ones as `1.7e+15`.
 */

/** The lock scripts. Each returns `foreign` and the key's name if the key holds another application's value. */
export interface LockScripts {
  /**
   * Requests the lock. The further arguments:
   *
   * 6. '1' to wait in the queue, '2' to bypass it, and '0' otherwise.
   * 7. With Redlock: the longest TTL of any lock. Otherwise: the requester's previous position, if any.
   * 8. With Redlock: the minimum token.
   * 9. With Redlock: the proposed token.
   *
   * Returns `granted` with the token, or `full`, or `taken` with four numbers: the milliseconds after which
   * to retry, the queue position, the queue entry's expiry, and the milliseconds for which a Redlock master
   * grants nothing.
   */
  readonly ask: string
  /** Renews the lock. Returns '1', or '0' if the requester does not hold it. */
  readonly extend: string
  /** Releases the lock or leaves the queue. Returns '1' if the requester held the lock, and '0' if not. */
  readonly leave: string
  /**
   * Releases a Redlock vote that did not reach a majority. The further arguments:
   *
   * 6. The requester queues at this position or behind it, unless it is '0'.
   * 7. As in `ask`.
   * 8. The vote's token. A newer vote stays.
   *
   * Returns '1' if the requester would get the lock now, and '0' if not.
   */
  readonly stepBack: string
  /** Returns a holder with the token, or nothing if the lock is free. */
  readonly look: string
}

/** The key of a lock that is held or wanted is kept for a day. No lock lasts for longer by itself. */
const keptMs = 24 * 3600 * 1000

/**
 * The key of a free lock is kept until the clock is this far past its token. Later tokens come from the
 * clock, so they are higher unless the clock is then set back by more than this.
 */
export const freeKeptMs = 60_000

/** Every script copies the whole key, so the key has a bound. A caller takes about 80 bytes. */
export const lockBytesMax: number = 160 * 1024

/**
 * A master of Redlock uses a proposed token as its time, if the token is at most this old. After a loss of
 * its data a master grants nothing for at least 100 ms, so its tokens still rise.
 */
export const proposalAgeMsMax = 80

const [defaultAllowed, defaultChannels] = ['1', 'lock:turn:']

/** The first six arguments' defaults. Sending an argument costs time, and most requests need only the first two. */
export const defaultArguments: readonly (string | undefined)[] = [
  undefined,
  undefined,
  defaultAllowed,
  defaultChannels,
  '0',
  '1',
]

const get = `
local asker, allowed = ARGV[1], ARGV[3] or '${defaultAllowed}'
local text = redis.call('GET', KEYS[1]) or '0|'`

const micros = `
local time = redis.call('TIME')
local micros = time[1] * 1000000 + time[2]`

const clock = `${micros}
local now = math.floor(micros / 1000)
local untilMs = string.format('%.0f', now + ARGV[2])`

/**
 * Writes the value of a Lua expression to the key. Under a `volatile-*` policy Redis evicts only keys that
 * expire, so a lock that is in use does not.
 */
const setUsed = (text: string): string => `
if ARGV[5] == '1' then set('SET', KEYS[1], ${text}) else set('SET', KEYS[1], ${text}, 'PX', '${keptMs}') end`

const setFree = `
local aheadMs = token + 0 > micros and math.ceil((token - micros) / 1000)
set('SET', KEYS[1], token .. '|', 'PX', aheadMs and string.format('%.0f', aheadMs + ${freeKeptMs}) or '${freeKeptMs}')`

const plainSet = `
local set = redis.call`

/**
 * A Redis at `maxmemory` refuses `SET`, unless the script has already written. Renewals and releases need no
 * more memory, and must still succeed.
 */
const forcedSet = `
local function set(...)
  if pcall(redis.call, ...) then return end
  redis.call('PEXPIRE', KEYS[1], '${keptMs}')
  redis.call(...)
end`

/** `holders` are the unexpired holders other than the requester. A foreign value is left unchanged. */
const parse = String.raw`
local _, bar, token, lines = text:find('^(%d+)([^|]*)|')
local queue = bar and text:sub(bar + 1)
local function isList(part) return part == '' or part:find('^\n%S+ %d+ %d') end
if not (bar and isList(lines) and isList(queue)) then return {'foreign', KEYS[1]} end
local holders, room, firstEnd, isHolder, heldUntil = {}, math.huge, now + ARGV[2], false
local function lineOf(name, ends, allows) return '\n' .. name .. ' ' .. ends .. ' ' .. allows end
local function hold(name, ends, allows)
  holders[#holders + 1] = lineOf(name, ends, allows)
  room, firstEnd = math.min(room, allows + 0), math.min(firstEnd, ends + 0)
end
for name, ends, allows in lines:gmatch('\n(%S+) (%d+) (%d+)') do
  if ends + 0 > now then
    if name == asker then isHolder, heldUntil = true, ends else hold(name, ends, allows) end
  end
end`

const read = `${get}${clock}${parse}`
const write = `
if #holders == 0 and queue == '' then ${setFree}
else ${setUsed(`token .. table.concat(holders) .. '|' .. queue`)}
end`

/**
 * A token is the time of its grant in microseconds, or one more than the last token if that is higher. So
 * tokens also rise if Redis has lost its data, and no key must be kept forever.
 */
export const nextToken = `string.format('%.0f', math.max(token + 1, micros, least))`

const granting = `
local function fits(allows) return #holders < math.min(room, allows + 0) end
local function grant(name, ends, allows, least)
  if #holders == 0 then token = ${nextToken} end
  hold(name, ends, allows)
end`

/**
 * `head` is the first waiter, after dropping expired ones. `takeOut` removes a waiter, and returns its
 * position and the offset of its line.
 */
const queueing = String.raw`
local function takeOut(name)
  local from = queue:find('\n' .. name .. ' ', 1, true)
  if not from then return end
  local _, to, place = queue:find('^\n%S+ %d+ %d+ (%d+)', from)
  queue = queue:sub(1, from - 1) .. queue:sub(to + 1)
  return place + 0, from
end
local function head()
  local name, ends, allows = queue:match('^\n(%S+) (%d+) (%d+)')
  if not name or ends + 0 > now then return name, ends, allows end
  takeOut(name)
  return head()
end`

/**
 * `ownPlace` removes the requester from the queue and returns its position, which is last for a new one.
 * `slotOf` finds the offset for a position's line.
 *
 * All Redlock masters must break ties alike, and Lua's own string order depends on the locale.
 */
const positioning = String.raw`
local function isBehindAsker(name)
  for i = 1, #name do
    local difference = name:byte(i) - (asker:byte(i) or 0)
    if difference ~= 0 then return difference > 0 end
  end
end
local function slotOf(place)
  for from, name, other in queue:gmatch('()\n(%S+) %d+ %d+ (%d+)') do
    if other + 0 > place or (other + 0 == place and isBehindAsker(name)) then return from end
  end
  return #queue + 1
end
local function ownPlace()
  local place, at = takeOut(asker)
  return place or (queue:sub(-17):match(' (%d+)$') or 0) + 1, at or #queue + 1
end
local function queueUp(place, at)
  local line = lineOf(asker, untilMs, allowed) .. string.format(' %.0f', place)
  queue = queue:sub(1, at - 1) .. line .. queue:sub(at)
end`

/**
 * Grants the remaining capacity to the first waiters, if `mayServe`, and writes the lock. Notifications
 * follow the write, which can fail. If a notification fails, the waiter finds its lock at its next poll.
 */
const serve = `
local calls = {}
local name, ends, allows = head()
while mayServe and name and fits(allows) do
  if KEYS[2] then
    if name ~= asker then calls[1] = name end
    break
  end
  takeOut(name)
  grant(name, ends, allows, 0)
  calls[#calls + 1] = name .. ' ' .. token .. ' ' .. ends
  name, ends, allows = head()
end
${write}
for _, call in ipairs(calls) do
  pcall(redis.call, 'PUBLISH', (ARGV[4] or '${defaultChannels}') .. call:match('^(.*)/'), call)
end`

/**
 * A master of Redlock that has lost data could grant a lock that is still held. So it grants none until all
 * old ones have expired. Antirez calls this a delayed restart.
 *
 * The second key has the time from which the master votes. A snapshot can bring that key back without the
 * newest locks, so the third key has the `run_id` of the server that wrote it. Where only the third key is
 * missing, an operator has declared the master new (0), or an earlier release has used it.
 */
const quarantine = `
local youngMs = 0
if KEYS[2] then
  local since, known = redis.call('GET', KEYS[2]), redis.call('GET', KEYS[3])
  local isTold, info = pcall(redis.call, 'INFO', 'server')
  local run = isTold and info:match('run_id:(%x+)') or known
  if since and not since:find('^%d+$') then return {'foreign', KEYS[2]} end
  if known and #known ~= 40 then return {'foreign', KEYS[3]} end
  local due = now + ARGV[7]
  if not since or since + 0 > due or (known and known ~= run) then
    since = due
    redis.call('SET', KEYS[2], since)
  elseif run ~= known and since ~= '0' then
    local upMs = 1000 * math.max(0, (info:match('uptime_in_seconds:(%d+)') or 0) - 1)
    since = math.max(since + 0, due - upMs)
    redis.call('SET', KEYS[2], since)
  end
  if run ~= known then redis.call('SET', KEYS[3], run) end
  youngMs = since - now
end`

const proposing = `
if ARGV[9] then micros = math.min(micros, math.max(ARGV[9] + 0, micros - ${proposalAgeMsMax * 1000})) end`

/** The fast path for an uncontended lock, which needs no lists of holders and waiters. */
const acquireUncontended = String.raw`
local token, least = text:match('^(%d+)|$'), (ARGV[8] or 0) + 0
if token and youngMs <= 0 then
  token = ${nextToken}
  ${setUsed(String.raw`token .. '\n' .. asker .. ' ' .. untilMs .. ' ' .. allowed .. '|'`)}
  return 'granted ' .. token
end`

const ask = String.raw`${get}${plainSet}${clock}${quarantine}${proposing}${acquireUncontended}${parse}${granting}${queueing}${positioning}
if not KEYS[2] and ARGV[7] and not isHolder then
  local _, at = takeOut(asker)
  queueUp(ARGV[7] + 0, at or slotOf(ARGV[7] + 0))
end
local first = head()
if #text > ${lockBytesMax} and (first or #holders > 0) and not text:find('\n' .. asker .. ' ', 1, true) then
  return {'full'}
end
local isNext = not first or first == asker or ARGV[6] == '2'
local isGranted = isHolder or (isNext and fits(allowed) and youngMs <= 0)
local place, at = 0
if isGranted then
  takeOut(asker)
  grant(asker, untilMs, allowed, least)
elseif (ARGV[6] or '1') == '1' then
  place, at = ownPlace()
  queueUp(place, at)
end
local mayServe = not KEYS[2]
${serve}
if isGranted then return 'granted ' .. token end
return {'taken', math.max(firstEnd - now, youngMs), place, untilMs, math.max(0, youngMs)}`

const extend = `${read}
if not isHolder then return {0} end
hold(asker, untilMs, allowed)${forcedSet}
${write}
return {1}`

/** A sole holder need not check its expiry: its line would be gone if another had acquired the lock. */
const releaseUncontended = String.raw`
local token, only = text:match('^(%d+)\n(%S+) %d+ %d+|$')
if only == asker then ${micros}${setFree}
  return 1
end`

const leave = `${get}
if text == '0|' then return {0} end${forcedSet}${releaseUncontended}${clock}${parse}${granting}${queueing}
takeOut(asker)
local mayServe = true
${serve}
return {isHolder and 1 or 0}`

/** A vote has dequeued the requester here, so it returns to the position that the other masters have. */
const stepBack = `${read}${plainSet}${granting}${queueing}${positioning}${quarantine}
if isHolder and token ~= ARGV[8] then hold(asker, heldUntil, allowed) end
if ARGV[6] ~= '0' then
  local place = math.max(ARGV[6] + 0, takeOut(asker) or 0)
  queueUp(place, slotOf(place))
end
local mayServe = true
${serve}
return {head() == asker and fits(allowed) and youngMs <= 0 and 1 or 0}`

const look = `${read}
return holders[1] and {holders[1]:match('%S+'), token} or {}`

/** The correct scripts, which the lab's flaws modify. */
export const soundScripts: LockScripts = { ask, extend, leave, stepBack, look }

/** Splits a reply into fields. A grant is one string, because a list costs Redis and its client more time. */
export function replyFields(reply: readonly string[]): readonly string[] {
  const text = reply[0]
  return text?.startsWith('granted ') === true ? ['granted', text.slice('granted '.length)] : reply
}
