/** Whether a value has so many bytes. A text or a wider array of the same length has other content. */
export function areBytes(value: unknown, length: number): boolean {
  const isByte = (item: unknown): boolean => typeof item === 'number' && item === (item & 0xff)
  if (Array.isArray(value)) return value.length === length && value.every(isByte)
  const isView = ArrayBuffer.isView(value) && value.byteLength === length
  return isView && Reflect.get(value, 'length') === length
}
