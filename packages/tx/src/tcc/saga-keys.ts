/** Tells the fences of saga steps from those of other requests. A compensation needs them, however late it comes. */

/** So many characters of a fence's calls hold the input of a `Barrier`. */
export const headLength = 500

/** A step of a `Barrier`, with the key of its saga if it was given one. */
const stepHead = /^\[\{"action":"step","input":(?:null|"(lockstep\/[^"]+)"),/

/** MD5, SHA-1 or SHA-2 in hex or base64, or a UUID that was made from a name. */
const digest = new RegExp(
  `^(?:${[
    '[\\da-f]{32}|[\\da-f]{40}|[\\da-f]{56}|[\\da-f]{64}|[\\da-f]{96}|[\\da-f]{128}',
    '[\\w+/-]{22}==|[\\w+/-]{27}=|[\\w+/-]{43}=?|[\\w+/-]{86}(?:==)?',
    '[\\da-f]{8}-[\\da-f]{4}-[35][\\da-f]{3}-[\\da-f]{4}-[\\da-f]{12}',
  ].join('|')})$`,
  'i',
)

export function isSagaKey(key: string): boolean {
  return /^lockstep\/[\w./-]{1,400}$/.test(key)
}

/**
 * The key by which to ask whether the saga of a confirmed fence has ended, or `undefined` if it has no saga.
 * Nobody can tell what a digest was made of, so it counts as the key of a step.
 */
export function sagaKeyOf(key: string, head: string): string | undefined {
  const [step, given] = stepHead.exec(head) ?? []
  // The key of a consumer begins with a bracket.
  if (step === undefined || key.startsWith('[')) return undefined
  return given ?? (key.includes('lockstep/') || digest.test(key) ? key : undefined)
}
