/** Reads the variables that a closure has captured, through the inspector of this very process. It opens no port. */

/** A session of `node:inspector`. Within one thread, it responds before `post` returns. */
export interface InspectorSession {
  connect(): void
  disconnect(): void
  post(method: string, parameters: object, done: (error: unknown, result: unknown) => void): void
}

/** A function's location and captured values. */
export interface Captured {
  /** Its source location; `bound` for the result of `bind`. */
  readonly location: string
  readonly values: readonly unknown[]
}

interface Remote {
  readonly objectId?: string
  readonly value?: unknown
}

/** The fields of an inspector response that are used here. */
interface InspectorResponse {
  readonly result?: Remote
  readonly internalProperties?: readonly { readonly name: string; readonly value: Remote }[]
}

interface Scope {
  readonly description: string
  readonly object: object
}

/** Variables of these scopes belong to no incarnation. */
const outerScopes = new Set(['Module', 'Script', 'Global'])
const objectGroup = 'closure'
/** The inspector retains inspected objects until they are released. */
const readsPerRelease = 32

export class ClosureReader {
  readonly #session: InspectorSession
  /** Carries values to the inspector and back. */
  readonly #box: { value?: unknown } = {}
  readonly #boxId: string | undefined
  #reads = 0

  constructor(session: InspectorSession) {
    this.#session = session
    session.connect()
    const name = 'lockstep closure reader'
    Reflect.set(globalThis, name, this.#box)
    const expression = `this[${JSON.stringify(name)}]`
    this.#boxId = this.#post('Runtime.evaluate', {
      expression,
    })?.result?.objectId
    Reflect.deleteProperty(globalThis, name)
  }

  /** Returns `undefined` if the inspector cannot read the function, such as a built-in one. */
  read(code: object): Captured | undefined {
    this.#box.value = code
    const { objectId } = this.#call('function () { return this.value }', []) ?? {}
    const { internalProperties = [] } =
      this.#post('Runtime.getProperties', { objectId, ownProperties: true }) ?? {}
    const properties = new Map(internalProperties.map(({ name, value }) => [name, value]))
    const captured = this.#capturedIn(properties)
    if (++this.#reads % readsPerRelease === 0)
      this.#post('Runtime.releaseObjectGroup', { objectGroup })
    this.#box.value = undefined
    return captured
  }

  close(): void {
    this.#session.disconnect()
  }

  #capturedIn(properties: ReadonlyMap<string, Remote>): Captured | undefined {
    if (properties.has('[[TargetFunction]]')) {
      const values = this.#fetch(properties, [
        '[[TargetFunction]]',
        '[[BoundThis]]',
        '[[BoundArgs]]',
      ])
      return values && { location: 'bound', values }
    }
    const location = JSON.stringify(properties.get('[[FunctionLocation]]')?.value) as
      | string
      | undefined
    const [scopes] = this.#fetch(properties, ['[[Scopes]]']) ?? []
    if (location === undefined || scopes === undefined) return undefined
    const values = Array.from(scopes as ArrayLike<Scope>)
      .filter(({ description }) => !outerScopes.has(description))
      .flatMap(({ object }) => Object.values(object) as unknown[])
    return { location, values }
  }

  /** The values themselves; `undefined` if one is missing. */
  #fetch(
    properties: ReadonlyMap<string, Remote>,
    names: readonly string[],
  ): readonly unknown[] | undefined {
    const remotes = names.flatMap((name) => properties.get(name) ?? [])
    this.#box.value = undefined
    if (remotes.length === names.length)
      this.#call('function (...all) { this.value = all }', remotes)
    return this.#box.value as readonly unknown[] | undefined
  }

  #call(functionDeclaration: string, values: readonly Remote[]): Remote | undefined {
    const parameters = {
      objectId: this.#boxId,
      objectGroup,
      functionDeclaration,
      arguments: values,
    }
    return this.#post('Runtime.callFunctionOn', parameters)?.result
  }

  /** `undefined` after an error. */
  #post(method: string, parameters: object): InspectorResponse | undefined {
    let response: unknown
    this.#session.post(method, parameters, (_, result) => {
      response = result
    })
    return response as InspectorResponse | undefined
  }
}
