import {
  isUlid,
  isUuid,
  type LayoutOptions,
  type SnowflakeFields,
  SnowflakeLayout,
  snowflakeForms,
  ulidBytes,
  ulidFields,
  ulidText,
  uuidFields,
  uuidText,
} from '@lockstep/idgen'
import { printJson, printLine, table } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { layoutText } from './layout.ts'

interface ParseOptions {
  readonly parse?: string
  readonly epoch?: number
  readonly layout?: LayoutOptions
  readonly json?: boolean
}

/** One interpretation of an id. Timestamps appear both as Unix milliseconds and as ISO strings. */
type Interpretation = Readonly<Record<string, string | number>>

const kinds = 'uuid4, uuid7, ulid, snowflake'

/** Prints an id's fields, for every interpretation if it is ambiguous. */
export function parse(kind: string | undefined, options: ParseOptions): void {
  const { parse: text, json = false } = options
  if (kind !== undefined) {
    throw new UsageError(`There are no ids called '${kind}'. Choose one of: ${kinds}, or check.`)
  }
  if (text === undefined) {
    throw new UsageError(`Say what to do: make one of ${kinds}, or --parse <id>, or check.`)
  }
  const readings = interpretationsOf(text.trim(), options)
  if (readings.length === 0) {
    throw new UsageError(
      `'${text.slice(0, 60)}' is not an id that this command knows. Give a UUID, a ULID, or a Snowflake id as decimal number, eleven digits of base 62, or 16 hexadecimal ones. The 32 hexadecimal digits of a UUID or ULID are fine too.`,
    )
  }
  if (json) printJson({ id: text, readings })
  else for (const line of linesOf(readings)) printLine(line)
}

function linesOf(readings: readonly Interpretation[]): string[] {
  return readings.flatMap((interpretation, index) => [
    ...(index > 0 ? ['', 'or:', ''] : []),
    ...table(Object.entries(interpretation).map(([name, value]) => [name, String(value)])),
  ])
}

function interpretationsOf(text: string, options: ParseOptions): readonly Interpretation[] {
  if (isUuid(text)) return [uuid(text)]
  if (isUlid(text)) return [ulid(text)]
  // Both kinds have sixteen bytes, and their digits do not tell which one they are.
  if (/^[0-9a-f]{32}$/i.test(text)) return sixteenBytes(Buffer.from(text, 'hex'))
  const { layout: widths, epoch: epochMs } = options
  const layout = new SnowflakeLayout({ ...widths, ...(epochMs === undefined ? {} : { epochMs }) })
  const forms: readonly (readonly [form: string, read: () => bigint])[] = [
    ['decimal', () => snowflakeForms.decimal.read(text)],
    ['base 62', () => snowflakeForms.base62.read(text)],
    ['hexadecimal', () => hexadecimal(text)],
  ]
  return forms.flatMap(([form, read]) => {
    const fields = orUndefined(() => layout.fieldsOf(read()))
    return fields === undefined ? [] : [snowflake(form, read(), fields, layout)]
  })
}

function uuid(text: string): Interpretation {
  const { version, timeMs, counter } = uuidFields(text)
  return {
    kind: 'UUID',
    version,
    ...(timeMs === undefined ? {} : timestampFields(timeMs)),
    ...(counter === undefined ? {} : { counter }),
  }
}

function ulid(text: string): Interpretation {
  return {
    kind: 'ULID',
    ...timestampFields(ulidFields(text).timeMs),
    uuid: uuidText(ulidBytes(text)),
  }
}

function sixteenBytes(bytes: Uint8Array): readonly Interpretation[] {
  const [asUuid, asUlid] = [uuidText(bytes), ulidText(bytes)]
  return [...(isUuid(asUuid) ? [uuid(asUuid)] : []), ulid(asUlid)]
}

/** An id does not encode its layout, so the result names the assumed one. */
function snowflake(
  form: string,
  id: bigint,
  { timeMs, turn, workerId, sequence }: SnowflakeFields,
  layout: SnowflakeLayout,
): Interpretation {
  return {
    kind: 'Snowflake',
    form,
    decimal: snowflakeForms.decimal.write(id),
    ...timestampFields(timeMs),
    ...(layout.turnBits === 0 ? {} : { turn }),
    workerId,
    sequence,
    layout: layoutText(layout),
    epoch: new Date(layout.epochMs).toISOString(),
  }
}

function timestampFields(timeMs: number): Interpretation {
  return { time: new Date(timeMs).toISOString(), timeMs }
}

function hexadecimal(text: string): bigint {
  const digits = /^(?:0x)?([0-9a-f]{16})$/i.exec(text)?.[1]
  return snowflakeForms.bigint.read(digits === undefined ? -1n : BigInt(`0x${digits}`))
}

function orUndefined<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
