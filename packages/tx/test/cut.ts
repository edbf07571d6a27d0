/** Runs an effect of a program. A test can count effects, or withhold them. */
export type Effect = <Value>(
  begin: () => Promise<Value>,
  statement?: { readonly sql: string; readonly connection: object },
) => Promise<Value>

/**
 * Lets the first effects of a program through, and withholds all others. So the program stops between
 * two effects, as after `kill -9`.
 */
export class Cut {
  /** Resolves once the last effect has ended, and the program wants another one. */
  readonly reached: Promise<void>
  readonly #reach: () => void
  #left: number
  #running = 0
  #hasWithheld = false

  constructor(effects: number) {
    this.#left = effects
    const { promise, resolve } = Promise.withResolvers<void>()
    this.reached = promise
    this.#reach = resolve
  }

  readonly effect: Effect = async (begin) => {
    if (this.#left === 0) {
      this.#hasWithheld = true
      this.#reachIfIdle()
      return await new Promise<never>(() => undefined)
    }
    this.#left--
    this.#running++
    try {
      return await begin()
    } finally {
      this.#running--
      this.#reachIfIdle()
    }
  }

  #reachIfIdle(): void {
    if (this.#hasWithheld && this.#running === 0) this.#reach()
  }
}

/** Hides what is prepared. Searches of recovery would make the number of effects a matter of time. */
export function withoutSearches<All extends Readonly<Record<string, object>>>(resources: All): All {
  for (const one of Object.values(resources))
    Object.assign(one, { prepared: () => Promise.resolve([]) })
  return resources
}
