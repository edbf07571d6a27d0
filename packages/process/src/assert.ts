/**
 * Asserts an invariant of our own code, and stays on in production.
 *
 * A process that finds itself in an impossible state must stop before it spreads it: the runtime treats the
 * error as a crash, and the simulator as a violation with its seed. Input from peers, users and disks is
 * never asserted: it is rejected.
 *
 * `text` says what must hold. Keep it a constant where the code is hot.
 *
 * @throws {Error} when the condition does not hold.
 */
export function assert(condition: boolean, text: string): asserts condition {
  if (!condition) throw new Error(`This must hold and does not: ${text}`)
}
