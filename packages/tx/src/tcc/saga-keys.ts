/** Recognizes the fences of saga steps. A compensation needs them, however late it comes. */

/** This many leading characters of a fence's calls hold the input of a `Barrier`. */
export const headLength = 500

/** A step of a `Barrier`, with the key of its saga if it was given one. */
const stepHead = /^\[\{"action":"step","input":(?:null|"(lockstep\/[^"]+)"),/

/** The key prefix of `idempotentConsumer`. It never undoes a message. */
const consumerKey = /^\["/

export function isSagaKey(key: string): boolean {
  return /^lockstep\/[\w./-]{1,400}$/.test(key)
}

/**
 * The key to pass to `hasEnded` for a confirmed fence, or `undefined` if it has no saga. Keys are opaque, so
 * any `Barrier` key may belong to a saga step.
 */
export function sagaKeyOf(key: string, head: string): string | undefined {
  const [step, given] = stepHead.exec(head) ?? []
  return step === undefined || consumerKey.test(key) ? undefined : (given ?? key)
}
