/**
 * Interface segregation: a client depends only on the members that it uses.
 *
 * ```text
 * wide: list, read, write, sync ── view(wide, ['list', 'read']) ──▶ a client that only reads
 * ```
 *
 * `view` gives a client the named members and nothing else, also at run time. So a program can pass on a
 * powerful object without its power. `rolesOf` compares the clients of a wide interface, and splits it into
 * small interfaces.
 *
 * When not to use it: for plain data, or if all clients use all members. Then there is only one role, however
 * many members it has.
 *
 * Lockstep uses it in `test/principles.test.ts`: a process sees a `Context` and never the runtime behind it.
 * The write-ahead log sees `Files` and not the file system. `Clock`, `Random` and `Port` are one role each.
 */

/**
 * Returns a frozen, read-only object with the named members of `target`.
 *
 * Methods run on the target, so private fields work and later changes are visible. A method can be
 * passed on alone. Fields and accessors are read from the target at each access. O(keys) to make.
 *
 * @throws {TypeError} on assignment, and for a key that the target does not have.
 *
 * @example
 * ```ts
 * import { view } from '@lockstep/patterns/principles/interface-segregation'
 *
 * const visitors = new Set(['ann'])
 * const readable = view(visitors, ['has', 'size'])
 * visitors.add('bob')
 * if (!readable.has('bob') || readable.size !== 2) throw new Error('later changes are visible')
 * if ('clear' in readable) throw new Error('clear is not in the view')
 * ```
 */
export function view<Target extends object, const Key extends keyof Target>(
  target: Target,
  keys: readonly Key[],
): Readonly<Pick<Target, Key>> {
  const narrowed = {}
  for (const key of keys) Object.defineProperty(narrowed, key, forwarded(target, key))
  return Object.freeze(narrowed) as Readonly<Pick<Target, Key>>
}

function forwarded<Target extends object>(target: Target, key: keyof Target): PropertyDescriptor {
  const found = descriptorOf(target, key)
  if (found === undefined) throw new TypeError(`the target has no member ${String(key)}`)
  if (typeof found.value !== 'function') return { get: () => target[key], enumerable: true }
  const call = (...args: unknown[]): unknown => {
    const method = target[key]
    if (typeof method !== 'function') throw new TypeError(`${String(key)} is not a method any more`)
    return Reflect.apply(method, target, args)
  }
  return { value: call, enumerable: true }
}

/** The nearest descriptor on the prototype chain. Getters do not run. */
function descriptorOf(target: object, key: PropertyKey): PropertyDescriptor | undefined {
  for (let at: object | null = target; at !== null; at = Object.getPrototypeOf(at)) {
    const found = Object.getOwnPropertyDescriptor(at, key)
    if (found !== undefined) return found
  }
  return undefined
}

/** The members of an interface that one client uses. */
export interface MemberUse {
  readonly client: string
  readonly members: readonly string[]
}

/** Members with exactly the same clients. They form an interface of their own. */
export interface Role {
  readonly members: readonly string[]
  readonly clients: readonly string[]
}

/** The parts of a wide interface. */
export interface Segregation {
  /**
   * The roles are disjoint, and each client uses whole roles. No smaller set of such roles exists.
   */
  readonly roles: readonly Role[]
  /** Members without a client. */
  readonly unused: readonly string[]
}

/**
 * Splits an interface into roles, by the members that each client uses. Ignores unknown names.
 *
 * O(members times clients).
 *
 * @example
 * ```ts
 * import { rolesOf } from '@lockstep/patterns/principles/interface-segregation'
 *
 * const { roles, unused } = rolesOf(['print', 'scan', 'fax'], [
 *   { client: 'report', members: ['print'] },
 *   { client: 'archive', members: ['scan'] },
 * ])
 * if (roles.length !== 2 || unused[0] !== 'fax')
 *   throw new Error('there are two roles, and fax has no client')
 * ```
 */
export function rolesOf(members: readonly string[], uses: readonly MemberUse[]): Segregation {
  const used = uses.map((use) => ({ client: use.client, members: new Set(use.members) }))
  const roles = new Map<string, { members: string[]; clients: string[] }>()
  const unused: string[] = []
  for (const member of new Set(members)) {
    const users = used.filter((use) => use.members.has(member))
    const clients = [...new Set(users.map(({ client }) => client))].sort()
    if (clients.length === 0) {
      unused.push(member)
      continue
    }
    const signature = JSON.stringify(clients)
    const role = roles.get(signature) ?? { members: [], clients }
    role.members.push(member)
    roles.set(signature, role)
  }
  return { roles: [...roles.values()], unused }
}
