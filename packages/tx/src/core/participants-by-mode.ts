import type { InModes, Mode, Resource, Resources } from './resource.ts'
import { TxError } from './tx-error.ts'

/** A resource, with the name that the log uses for it: `stock`, or `stock.tcc` if it has modes. */
export interface NamedResource {
  readonly name: string
  readonly resource: Resource
}

/**
 * Every resource by the name that the log uses for it.
 *
 * @throws {TxError} `invalid-option` if two resources get the same name.
 */
export function resourcesByName(resources: Resources): ReadonlyMap<string, Resource> {
  const named = Object.entries(resources).flatMap(([name, one]): readonly NamedResource[] =>
    isResource(one)
      ? [{ name, resource: one }]
      : Object.entries(one).map(([mode, resource]) => ({ name: `${name}.${mode}`, resource })),
  )
  const byName = new Map(named.map(({ name, resource }) => [name, resource]))
  if (byName.size === named.length) return byName
  throw new TxError('invalid-option', 'two resources have the same name in the log: rename one')
}

/**
 * Looks up a participant's resource for a mode.
 *
 * @throws {TxError} `invalid-option` if there is no such participant, or not in this mode.
 */
export function resourceIn(resources: Resources, name: string, mode: Mode): NamedResource {
  const one = Object.hasOwn(resources, name) ? resources[name] : undefined
  if (one === undefined) {
    const known = Object.keys(resources).join(', ')
    throw new TxError('invalid-option', `there is no resource '${name}'; choose one of: ${known}`)
  }
  if (isResource(one)) return { name, resource: one }
  const resource = one[mode]
  if (resource !== undefined) return { name: `${name}.${mode}`, resource }
  const text = `'${name}' has no mode '${mode}'; choose one of: ${Object.keys(one).join(', ')}`
  throw new TxError('invalid-option', text)
}

function isResource(one: Resource | InModes): one is Resource {
  return 'begin' in one
}
