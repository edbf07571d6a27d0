import { isRecord, isText } from './shape.ts'

/** How deep plain data may be. A message adds some levels, and may have `messageLevelsMax`. */
export const depthMax = 100

/**
 * Whether a value is plain data: JSON can represent it losslessly, and it is at most `depthMax` levels deep.
 * So every node can forward and persist it.
 */
export function isPlain(value: unknown, levels: number = depthMax): boolean {
  if (typeof value === 'string') return isText(value)
  if (value === null || typeof value === 'boolean') return true
  if (typeof value === 'number') return Number.isFinite(value)
  if (!isRecord(value) || levels === 0) return false
  if (Array.isArray(value)) {
    return (value as readonly unknown[]).every((element) => isPlain(element, levels - 1))
  }
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null) return false
  for (const name in value) {
    const field = value[name]
    // An encoder would rename a field called `__proto__`.
    if (!isText(name) || name === '__proto__') return false
    if (field !== undefined && !isPlain(field, levels - 1)) return false
  }
  return true
}
