import { nondeterministic } from './platform.ts'

/** A source of random bytes that nobody can predict. A simulation gives one that follows its seed. */
export interface Randomness {
  /** Overwrites all bytes of the array. It may have at most 65,536. */
  draw(bytes: Uint8Array): void
}

/** The secure random numbers of the platform (Web Crypto). */
export const systemRandomness: Randomness = {
  draw(bytes) {
    nondeterministic.crypto.getRandomValues(bytes)
  },
}
