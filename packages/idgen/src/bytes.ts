/** Whether a value holds exactly `length` bytes. A string or a wider typed array of that length does not. */
export function areBytes(value: unknown, length: number): boolean {
  const isByte = (item: unknown): boolean => typeof item === 'number' && item === (item & 0xff)
  if (Array.isArray(value)) return value.length === length && value.every(isByte)
  const isView = ArrayBuffer.isView(value) && value.byteLength === length
  return isView && Reflect.get(value, 'length') === length
}
