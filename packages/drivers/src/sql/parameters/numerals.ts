/** The limits of MySQL's `DECIMAL`. */
const [digitsMax, scaleMax] = [65, 30]
const numeral = /^[+-]?(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i

/** Whether a string is a number in decimal notation. */
export function isNumeral(text: string): boolean {
  return numeral.test(text)
}

/** A value as a string. `String` alone would replace the last digits of a number such as 2^60 with zeros. */
export function numeralOf(value: number | bigint | string): string {
  const isLarge = Number.isInteger(value) && !Number.isSafeInteger(value)
  return String(isLarge && Math.abs(Number(value)) < 1e21 ? BigInt(value) : value)
}

/** The `DECIMAL` type of MySQL that holds a numeral exactly, if there is one. */
export function decimalTypeOf(text: string): string | undefined {
  const [found, whole = '', fraction = '', exponent = '0'] = numeral.exec(text) ?? []
  const scale = Math.max(0, fraction.length - Number(exponent))
  const fits = scale <= scaleMax && whole.length + Number(exponent) + scale <= digitsMax
  return found !== undefined && fits ? `decimal(${digitsMax}, ${scale})` : undefined
}

/** Like `decimalTypeOf`, but an integer of 64 bits stays an integer. */
export function exactTypeOf(text: string): string | undefined {
  const isSigned = /^[+-]?\d{1,19}$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
  return isSigned ? 'signed' : decimalTypeOf(text)
}
