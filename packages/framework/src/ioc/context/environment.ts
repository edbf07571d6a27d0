import { BeanError } from '../bean-error.ts'
import { Dependency } from '../dependency.ts'
import { expectedBy, isMissing, readStrictly } from '../converters.ts'

/** Properties by name. A dotted name is also looked up in nested objects. */
export type PropertySource = Readonly<Record<string, unknown>>

/** The deployment-specific configuration: active profiles and properties. */
export class Environment {
  readonly #profiles: ReadonlySet<string>
  readonly #sources: readonly PropertySource[]
  readonly #parent: Environment | undefined

  /** The first source that has a property wins. `parent` is the fallback. */
  constructor(
    profiles: readonly string[] = [],
    sources: readonly PropertySource[] = [],
    parent?: Environment,
  ) {
    this.#profiles = new Set(profiles)
    this.#sources = sources
    this.#parent = parent
  }

  /** Whether a profile is active here or in a parent. */
  hasProfile(name: string): boolean {
    return this.#profiles.has(name) || (this.#parent?.hasProfile(name) ?? false)
  }

  /** Returns a property such as `server.port`, or undefined. */
  getProperty(name: string): unknown {
    for (const source of this.#sources) {
      const value = valueIn(source, name)
      if (value !== undefined) return value
    }
    return this.#parent?.getProperty(name)
  }
}

/** Reads own properties only, so a name cannot lead to a prototype. */
function valueIn(source: PropertySource, name: string): unknown {
  if (Object.hasOwn(source, name)) return source[name]
  let value: unknown = source
  for (const part of name.split('.')) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part)) return undefined
    value = (value as PropertySource)[part]
  }
  return value
}

/**
 * Injects a property of the environment.
 *
 * `read` converts the value, and throws if it cannot: `Number`, `Boolean`, `String`, or a schema's parser.
 * `Number` and `Boolean` are strict, and treat an empty string as a missing property. Without a `fallback`,
 * the property must be there.
 */
export function property<T>(
  name: string,
  read: (value: unknown) => T,
  fallback?: T,
): Dependency<T> {
  return new Dependency<T>(function* (injector) {
    const environment = yield* injector.get(Environment)
    const value = environment.getProperty(name)
    if (isMissing(value, read)) {
      if (fallback !== undefined) return fallback
      throw new BeanError([name], {
        code: 'no-such-property',
        problem: 'no source has this property',
        remedy: 'set it, or give a fallback',
      })
    }
    const found = readStrictly(value, read)
    if (!Number.isNaN(found)) return found as T
    throw new BeanError([name], {
      code: 'invalid-property',
      problem: `${JSON.stringify(typeof value === 'bigint' ? String(value) : value)} is not ${expectedBy(read, value)}`,
      remedy: 'fix the property',
    })
  })
}
