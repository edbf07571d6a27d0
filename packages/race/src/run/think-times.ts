interface Point {
  /** The longest wait in which nothing came. */
  silenceMs: number | undefined
  /** By what came next. */
  readonly gaps: Map<string, { readonly min: number; readonly max: number }>
}

/**
 * How long the service takes from a reply to its next statement, at each point of its code. From outside, a request that
 * sleeps looks like one that waits for a monitor. So each point gets a long wait once, and later only what it needed.
 */
export class ThinkTimes {
  readonly #points = new Map<string, Point>()

  /** `firstWaitMs` applies until a wait of that length has been in vain there. */
  waitMs(point: string, firstWaitMs: number): number {
    const { silenceMs = -1, gaps } = this.#at(point)
    const all = [...gaps.values()]
    if (silenceMs < firstWaitMs)
      return Math.max(firstWaitMs, ...all.map(({ max }) => 2 * max + 500))
    // The shortest gap is the one without warm-up and load.
    return 1.5 * Math.max(0, ...all.map(({ min }) => min))
  }

  recordGap(point: string, next: string, ms: number): void {
    const { gaps } = this.#at(point)
    const { min = ms, max = ms } = gaps.get(next) ?? {}
    gaps.set(next, { min: Math.min(min, ms), max: Math.max(max, ms) })
  }

  /** Returns whether this is the first silence there. */
  recordSilence(point: string, ms: number): boolean {
    const known = this.#at(point)
    const isFirst = known.silenceMs === undefined
    known.silenceMs = Math.max(known.silenceMs ?? 0, ms)
    return isFirst
  }

  wasSilent(point: string): boolean {
    return this.#at(point).silenceMs !== undefined
  }

  /** Forgets the gaps before a statement that turned out to be a timer's. */
  forget(next: string): void {
    for (const { gaps } of this.#points.values()) gaps.delete(next)
  }

  #at(point: string): Point {
    const known = this.#points.get(point) ?? { silenceMs: undefined, gaps: new Map() }
    this.#points.set(point, known)
    return known
  }
}
