/**
 * The JSON of the columns `origin`, `progress` and `inbox`, with the types of their values.
 *
 * Earlier releases share the table during a rolling upgrade, and refuse a row with a field that they do not know. But
 * each column has a list by the names of steps, in which they ignore and preserve any other name. So the types are one
 * more name in that list: their JSON, which begins with `{` as no step's name does.
 */
import * as v from 'valibot'
import { asciiJson, readStored } from '../core/stored-value.ts'
import { joinTypes, splitTypes, type Types, typesSchema } from '../core/typed-values.ts'

type Results = Readonly<Record<string, unknown>>

interface WithInput {
  readonly input: unknown
  readonly signals: readonly string[]
}

interface WithResults {
  readonly results: Results
  readonly wakes: readonly (readonly [step: string, at: number])[]
}

interface WithSignals {
  readonly signals: readonly (readonly [step: string, value: unknown])[]
}

const isTypes = (name: string): boolean => name.startsWith('{')
const typesName = v.pipe(v.string(), v.parseJson(), typesSchema)

function namesOf({ types }: { readonly types?: Types }): readonly string[] {
  return types === undefined ? [] : [JSON.stringify(types)]
}

function typesIn(names: readonly string[]): Types {
  return readStored(
    'a saga',
    typesName as v.GenericSchema as v.GenericSchema<Types>,
    names.find(isTypes) ?? '{}',
  )
}

export function originText(origin: WithInput): string {
  const [input, beside] = splitTypes({ input: origin.input })
  return asciiJson({ ...origin, ...input, signals: [...origin.signals, ...namesOf(beside)] })
}

export function restoredOrigin<Origin extends WithInput>(stored: Origin): Origin {
  const signals = stored.signals.filter((name) => !isTypes(name))
  return { ...joinTypes(stored, typesIn(stored.signals)), signals }
}

export function progressText(progress: WithResults): string {
  const [results, beside] = splitTypes(progress.results)
  const wakes = [...progress.wakes, ...namesOf(beside).map((name) => [name, 0])]
  return asciiJson({ ...progress, results, wakes })
}

export function restoredProgress<Progress extends WithResults>(stored: Progress): Progress {
  const results = restoredResults(stored.results, typesIn(stored.wakes.map(([name]) => name)))
  return { ...stored, results, wakes: stored.wakes.filter(([name]) => !isTypes(name)) }
}

/** An earlier release that ends a saga moves the result of `ship/pack` into that of `ship`, but not its type. */
function restoredResults(results: Results, types: Types): Results {
  const restored = Object.entries(results).map(([name, result]) => {
    const type = Object.hasOwn(types, name) ? types[name] : undefined
    if (type !== undefined) return [name, joinTypes({ result }, { result: type }).result]
    const inner = Object.entries(types)
      .filter(([step]) => step.startsWith(`${name}/`))
      .map(([step, one]) => [step.slice(name.length + 1), one])
    if (inner.length === 0) return [name, result]
    return [name, restoredResults(Object(result), Object.fromEntries(inner))]
  })
  return Object.fromEntries(restored)
}

export function inboxText(inbox: WithSignals): string {
  const [values, beside] = splitTypes(Object.fromEntries(inbox.signals))
  const signals = [...Object.entries(values), ...namesOf(beside).map((name) => [name, null])]
  return asciiJson({ ...inbox, signals })
}

export function restoredInbox<Inbox extends WithSignals>(stored: Inbox): Inbox {
  const values = Object.fromEntries(stored.signals.filter(([name]) => !isTypes(name)))
  const types = typesIn(stored.signals.map(([name]) => name))
  return { ...stored, signals: Object.entries(joinTypes(values, types)) }
}
