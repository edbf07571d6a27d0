/**
 * A modelled service is a set of generators, which yield what they want done. So one text runs in three ways: under
 * brute force, in the model of a deployment, and as a process on real servers.
 *
 * A service has `schema`, `keys`, the settings of its `queues`, a race `file`, and `start`, which
 * gives one process its `routes`, `timers`, `consumers` of Redis lists and `listeners` of the broker. A route that
 * returns false gives status 409, and one that throws gives 500.
 */

/** Gives the rows of a query, or else the number of changed rows. A thread keeps its connection from `begin` to the end. */
export function* sql(text) {
  return yield { type: 'sql', text }
}

export function* redis(...words) {
  return yield { type: 'redis', words: words.map(String) }
}

export function* publish(queue, body) {
  yield { type: 'publish', queue, body: String(body) }
}

export function* sleep(ms) {
  yield { type: 'sleep', ms }
}

/** The pause between two attempts. Brute force tries again only after somebody has written. */
export function* backOff(ms) {
  yield { type: 'sleep', ms, isBackoff: true }
}

/** Starts another thread, and does not wait for it. */
export function* spawn(thread) {
  yield { type: 'spawn', thread }
}

/** The wall clock, in milliseconds. */
export function* now() {
  return yield { type: 'now' }
}

export function* transaction(work) {
  yield* sql('begin')
  try {
    const result = yield* work
    yield* sql('commit')
    return result
  } catch (error) {
    yield* sql('rollback')
    throw error
  }
}

/** One round of a consumer of a list. */
export function* popped(key, work) {
  const got = yield* redis('BRPOP', key, 2)
  if (got !== null) yield* work(got[1])
}

/** Runs a thread to its end. `perform` carries out one effect, and its rejection is thrown into the thread. */
export async function drive(thread, perform) {
  let next = thread.next()
  while (!next.done)
    next = await perform(next.value).then(
      (value) => thread.next(value),
      (error) => thread.throw(error),
    )
  return next.value
}
