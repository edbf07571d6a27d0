import type { Setting } from './setting.ts'

/** The parts of a Valibot schema that say which values it takes. */
interface Inspected {
  readonly type: string
  readonly wrapped?: Inspected
  readonly entries?: Readonly<Record<string, Inspected>>
  readonly options?: readonly unknown[]
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[]
}

export type Limits = Pick<Setting, 'type' | 'min' | 'max' | 'isInteger' | 'choices'>

/** The limits of each single value in a lab's config. What the schema does not tell follows from the default. */
export function configLimits(schema: object, defaults: object): ReadonlyMap<string, Limits> {
  const { entries } = unwrapped(schema as Inspected)
  const values = new Map(Object.entries(defaults))
  return new Map(
    Object.keys(entries ?? defaults).flatMap((name) => {
      const entry = entries?.[name]
      const limits = (entry && limitsOf(unwrapped(entry))) ?? limitsLike(values.get(name))
      return limits === undefined ? [] : [[name, limits] as const]
    }),
  )
}

function unwrapped(schema: Inspected): Inspected {
  return schema.wrapped === undefined ? schema : unwrapped(schema.wrapped)
}

function limitsOf({ type, options = [], pipe = [] }: Inspected): Limits | undefined {
  if (type === 'picklist') {
    const choices = options.filter((one) => typeof one === 'string' || typeof one === 'number')
    return { type: 'choice', choices }
  }
  if (type === 'boolean') return { type }
  if (type === 'string') return { type: 'text' }
  if (type !== 'number') return undefined
  const [min, max] = ['min_value', 'max_value'].map(
    (action) => pipe.find((one) => one.type === action)?.requirement,
  )
  return {
    type,
    ...(typeof min === 'number' && { min }),
    ...(typeof max === 'number' && { max }),
    ...(pipe.some((one) => one.type.endsWith('integer')) && { isInteger: true }),
  }
}

function limitsLike(value: unknown): Limits | undefined {
  if (typeof value === 'string') return { type: 'text' }
  if (typeof value === 'number') return { type: 'number' }
  return typeof value === 'boolean' ? { type: 'boolean' } : undefined
}
