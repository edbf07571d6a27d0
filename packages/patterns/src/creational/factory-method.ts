/**
 * Factory method: a base class contains the algorithm, and a subclass creates the object for it.
 *
 * ```text
 * ResourceLoader.load(location) ── scheme, path ──▶ resourceAt(path)
 *                                                       △
 *                               MemoryLoader ───────────┘ makes a MemoryResource
 * ```
 *
 * `ResourceLoader.load` reads a location such as `memory:conf/app.json`. It checks the scheme, resolves `.`
 * and `..`, and refuses paths outside of the root. A subclass writes one method, `resourceAt`, which creates
 * the resource. Every resource keeps the contract of `Resource`.
 *
 * When not to use it: if nothing but the creation is needed, pass the creating function as a parameter.
 * `Build` in `@lockstep/process` is such a function.
 *
 * Lockstep has the idea in `packages/process/src/process.ts`: a runtime runs any protocol. The protocol
 * supplies the function that creates each incarnation.
 */

/** The reasons for refusing a location or a read. */
export type ResourceFault = 'wrong-scheme' | 'outside-root' | 'not-found'

/**
 * A location was refused, or nothing is there.
 *
 * @example
 * ```ts
 * import { MemoryResources, ResourceError } from '@lockstep/patterns/creational/factory-method'
 *
 * try {
 *   new MemoryResources(new Map()).load('memory:../secret')
 * } catch (error) {
 *   if (!(error instanceof ResourceError) || error.code !== 'outside-root') throw error
 * }
 * ```
 */
export class ResourceError extends Error {
  override readonly name = 'ResourceError'
  readonly code: ResourceFault
  readonly location: string

  constructor(code: ResourceFault, location: string, expected: string) {
    super(`${location}: ${expected}`)
    this.code = code
    this.location = location
  }
}

/** A handle for something readable. The handle may exist while the content does not. */
export interface Resource {
  /** The normalised location: `load(location)` gives an equal resource. */
  readonly location: string
  /** Whether `read` would succeed now. */
  exists(): Promise<boolean>
  /** Returns the whole content. Rejects with `ResourceError` 'not-found'. */
  read(): Promise<string>
  /** Returns the resource at a path relative to the folder of this one. Throws 'outside-root'. */
  relative(path: string): Resource
}

/**
 * Turns locations of one scheme into resources. A subclass defines the kind of resource.
 *
 * @example
 * ```ts
 * import { type Resource, ResourceLoader } from '@lockstep/patterns/creational/factory-method'
 *
 * class Echo extends ResourceLoader {
 *   readonly scheme = 'echo'
 *   protected resourceAt(path: string): Resource {
 *     return {
 *       location: this.locationOf(path),
 *       exists: async () => true,
 *       read: async () => path,
 *       relative: (to) => this.loadRelative(path, to),
 *     }
 *   }
 * }
 * if ((await new Echo().load('echo:a/./b').relative('../c').read()) !== 'c')
 *   throw new Error('.. leads from a to the root')
 * ```
 */
export abstract class ResourceLoader {
  /** The part before the colon in every location of this loader. */
  abstract readonly scheme: string

  /** The factory method: creates the resource at a normalised path, such as `conf/app.json`. */
  protected abstract resourceAt(path: string): Resource

  /**
   * Returns the resource of a location. Throws `ResourceError` 'wrong-scheme' or 'outside-root'.
   */
  load(location: string): Resource {
    const prefix = `${this.scheme}:`
    if (!location.startsWith(prefix))
      throw new ResourceError(
        'wrong-scheme',
        location,
        `locations of this loader begin with '${prefix}'`,
      )
    return this.resourceAt(this.#normalised(location.slice(prefix.length), location))
  }

  /** Returns the location of a normalised path. */
  protected locationOf(path: string): string {
    return `${this.scheme}:${path}`
  }

  /** Returns the resource at `to`, relative to the folder of `from`. Throws 'outside-root'. */
  protected loadRelative(from: string, to: string): Resource {
    const folder = from.slice(0, from.lastIndexOf('/') + 1)
    return this.load(this.locationOf(to.startsWith('/') ? to : folder + to))
  }

  #normalised(path: string, location: string): string {
    const segments: string[] = []
    for (const segment of path.split('/')) {
      if (segment === '' || segment === '.') continue
      if (segment !== '..') segments.push(segment)
      else if (segments.pop() === undefined)
        throw new ResourceError('outside-root', location, "'..' leads out of the root")
    }
    return segments.join('/')
  }
}

/**
 * Resources in a map from normalised path to text. Later changes of the map take effect.
 *
 * @example
 * ```ts
 * import { MemoryResources } from '@lockstep/patterns/creational/factory-method'
 *
 * const files = new MemoryResources(new Map([['conf/app.json', '{}']]))
 * if ((await files.load('memory:conf//app.json').read()) !== '{}')
 *   throw new Error('the double slash has no effect')
 * ```
 */
export class MemoryResources extends ResourceLoader {
  readonly scheme = 'memory'
  readonly #contents: ReadonlyMap<string, string>

  constructor(contents: ReadonlyMap<string, string>) {
    super()
    this.#contents = contents
  }

  protected resourceAt(path: string): Resource {
    const location = this.locationOf(path)
    return {
      location,
      exists: async () => this.#contents.has(path),
      read: async () => {
        const content = this.#contents.get(path)
        if (content === undefined)
          throw new ResourceError('not-found', location, 'there is no such resource')
        return content
      },
      relative: (to) => this.loadRelative(path, to),
    }
  }
}
