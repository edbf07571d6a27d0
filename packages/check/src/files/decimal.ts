/** An exact decimal number: `units / 10 ** scale`, with `scale >= 0`. */
export interface Decimal {
  readonly units: bigint
  readonly scale: number
}

/** Reads digits such as '-12.50' or '1e3'. Returns `undefined` for other text, and for an exponent beyond 999. */
export function decimalOf(text: string): Decimal | undefined {
  const found = /^([-+]?\d{1,1000})(?:\.(\d{0,1000}))?(?:[eE]([-+]?\d{1,3}))?$/.exec(text)
  if (found === null) return undefined
  const [, whole, fraction = '', exponent = '0'] = found
  const [units, scale] = [BigInt(whole + fraction), fraction.length - Number(exponent)]
  return scale < 0 ? { units: units * 10n ** BigInt(-scale), scale: 0 } : { units, scale }
}

/** The shortest text without an exponent. */
export function decimalText({ units, scale }: Decimal): string {
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, '0')
  const fraction = digits.slice(digits.length - scale).replace(/0+$/, '')
  const whole = `${units < 0n ? '-' : ''}${digits.slice(0, digits.length - scale)}`
  return fraction === '' ? whole : `${whole}.${fraction}`
}

/** The units of a number at a scale that is at least its own. */
export function unitsAt({ units, scale }: Decimal, wanted: number): bigint {
  return scale === wanted ? units : units * 10n ** BigInt(wanted - scale)
}

export function sumOf(a: Decimal, b: Decimal): Decimal {
  const scale = Math.max(a.scale, b.scale)
  return { units: unitsAt(a, scale) + unitsAt(b, scale), scale }
}
