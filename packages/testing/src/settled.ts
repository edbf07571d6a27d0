/** Lets all woken code run until it waits again. */
export function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
