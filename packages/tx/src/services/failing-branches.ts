import type { Clock, Milliseconds } from '@lockstep/process'

/** A coordinator retries every second. After this time, another replica has ended the branch. */
const forgetMs: Milliseconds = 10_000
const branchesMax = 1_000

/** The branches whose commit or rollback keeps failing in this replica. It serves only the observer. */
export class FailingBranches {
  readonly #clock: Pick<Clock, 'elapsed'>
  /** By branch id, with the oldest failure first. */
  readonly #failures = new Map<string, { readonly resource: string; readonly atMs: Milliseconds }>()

  constructor(clock: Pick<Clock, 'elapsed'>) {
    this.#clock = clock
  }

  /** Returns whether the failure is news. */
  failed(id: string, resource: string): boolean {
    this.#forgetOld()
    const isKnown = this.#failures.delete(id)
    if (this.#failures.size >= branchesMax) return false
    this.#failures.set(id, { resource, atMs: this.#clock.elapsed() })
    return !isKnown
  }

  ended(id: string): void {
    this.#failures.delete(id)
  }

  hasAnyIn(name: string): boolean {
    this.#forgetOld()
    for (const { resource } of this.#failures.values()) if (resource === name) return true
    return false
  }

  #forgetOld(): void {
    for (const [id, { atMs }] of this.#failures) {
      if (this.#clock.elapsed() - atMs < forgetMs) return
      this.#failures.delete(id)
    }
  }
}
