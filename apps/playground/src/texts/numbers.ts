import { counted } from '@lockstep/process/internal'

interface Format {
  readonly format: (value: number) => string
}

/** Locale-specific number and time formatters. Times are in microseconds. */
interface Numbers {
  readonly count: Format
  /** A count with an English noun: '1 seed', '1,200 seeds'. */
  readonly counted: (n: number, noun: string) => string
  readonly fixed3: Format
  readonly upTo1: Format
  readonly ms: (us: number) => string
  readonly aboutMs: (us: number) => string
  /** A difference of time with its sign. */
  readonly signedMs: (us: number) => string
}

/** Creates the formatters for a language tag. */
export function numbersIn(tag: string): Numbers {
  const exactly3 = { minimumFractionDigits: 3, maximumFractionDigits: 3 }
  const upTo1 = { maximumFractionDigits: 1 }
  const unit = { style: 'unit', unit: 'millisecond' } as const
  const exact = lazyFormat(tag, { ...unit, ...exactly3 })
  const about = lazyFormat(tag, { ...unit, ...upTo1 })
  const count = lazyFormat(tag)
  return {
    count,
    counted: (n, noun) => counted(n, noun, count.format(n)),
    fixed3: lazyFormat(tag, exactly3),
    upTo1: lazyFormat(tag, upTo1),
    ms: (us) => exact.format(us / 1000),
    aboutMs: (us) => about.format(us / 1000),
    signedMs: (us) => `${us > 0 ? '+' : '−'}${about.format(Math.abs(us) / 1000)}`,
  }
}

/** There are twenty formats, which are slow to create, and the first render needs few of them. */
function lazyFormat(tag: string, options?: Intl.NumberFormatOptions): Format {
  let created: Intl.NumberFormat | undefined
  return { format: (value) => (created ??= new Intl.NumberFormat(tag, options)).format(value) }
}
