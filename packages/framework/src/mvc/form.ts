import { ResponseStatusError } from './response-status-error.ts'
import type { WebRequest } from './web-request.ts'

const formTypes = /^\s*(?:application\/x-www-form-urlencoded|multipart\/form-data)\s*(?:;|$)/i

/** The platform's `Response` knows both encodings of a form. */
const platform = globalThis as unknown as {
  readonly Response: new (
    body: Uint8Array | string,
    init: { readonly headers: Readonly<Record<string, string>> },
  ) => { formData(): Promise<Iterable<readonly [name: string, value: unknown]>> }
}

/** The fields of a form by name. A repeated field is an array, and an upload is a `File`. */
export async function formOf(request: WebRequest): Promise<Readonly<Record<string, unknown>>> {
  const type = request.headers['content-type'] ?? ''
  if (!formTypes.test(type)) {
    const text = 'the body must be application/x-www-form-urlencoded or multipart/form-data'
    throw new ResponseStatusError(415, text)
  }
  const body = await (request.bytes?.() ?? request.text())
  const form = await new platform.Response(body, { headers: { 'content-type': type } })
    .formData()
    .catch((cause: unknown) => {
      throw new ResponseStatusError(400, 'the form is malformed', { cause })
    })
  const fields = new Map<string, unknown[]>()
  for (const [name, value] of form) {
    const values = fields.get(name) ?? []
    values.push(value)
    fields.set(name, values)
  }
  return Object.fromEntries(
    Array.from(fields, ([name, values]) => [name, values.length === 1 ? values[0] : values]),
  )
}
