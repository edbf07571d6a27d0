const keyBytesMax = 120

/** Summarizes a request for display: its method, and its first key or lease. */
export function requestText(method: string, request: object): string {
  const subject = subjectOf(request)
  return subject === undefined ? method : `${method} ${subject}`
}

function subjectOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  for (const [name, field] of Object.entries(value)) {
    if (name === 'key' && Buffer.isBuffer(field)) return field.toString('utf8', 0, keyBytesMax)
    if (name === 'ID') return BigInt(String(field)).toString(16)
    const subject = ArrayBuffer.isView(field) ? undefined : subjectOf(field)
    if (subject !== undefined) return subject
  }
  return undefined
}
