import { platform } from '@lockstep/process/internal'
import { decoderOf } from './charset.ts'
import { ResponseStatusError } from './response-status-error.ts'
import type { WebRequest } from './web-request.ts'

const formTypes = /^\s*(?:application\/x-www-form-urlencoded|(multipart)\/form-data)\s*(?:;|$)/i

type Field = readonly [name: string, value: unknown]

/** The fields of a form by name. A repeated field is an array, and an upload is a `File`. */
export async function formOf(request: WebRequest): Promise<Readonly<Record<string, unknown>>> {
  const type = request.headers['content-type'] ?? ''
  const [known, multipart] = formTypes.exec(type) ?? []
  if (known === undefined) {
    const text = 'the body must be application/x-www-form-urlencoded or multipart/form-data'
    throw new ResponseStatusError(415, text)
  }
  const body = (await request.bytes?.()) ?? new platform.TextEncoder().encode(await request.text())
  const form = multipart === undefined ? urlEncoded(body, type) : await multipartOf(body, type)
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

/** The platform's parser knows only UTF-8, and replaces invalid bytes silently. */
function urlEncoded(body: Uint8Array, type: string): readonly Field[] {
  const decoder = decoderOf(type, 'field')
  const textOf = (part: string): string => {
    const bytes = part
      .replaceAll('+', ' ')
      .replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number(`0x${hex}`)))
    return decoder.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)))
  }
  const pairs = asCharacters(body).split('&')
  return pairs.flatMap((pair) => {
    const [name = '', ...value] = pair.split('=')
    return pair === '' ? [] : [[textOf(name), textOf(value.join('='))] as const]
  })
}

async function multipartOf(body: Uint8Array, type: string): Promise<readonly Field[]> {
  if (decoderOf(type).encoding !== 'utf-8') {
    throw new ResponseStatusError(415, 'a multipart form must be UTF-8')
  }
  const form = await new platform.Response(body, { headers: { 'content-type': type } })
    .formData()
    .catch((cause: unknown) => {
      throw new ResponseStatusError(400, 'the form is malformed', { cause })
    })
  const fields = [...form]
  const hasReplacement = fields
    .flat()
    .some((one) => typeof one === 'string' && one.includes('\ufffd'))
  // The parser substitutes U+FFFD for invalid bytes. A client may also have sent that character.
  if (hasReplacement && !asCharacters(body).includes('\xef\xbf\xbd')) {
    throw new ResponseStatusError(400, 'a field of the form is not UTF-8')
  }
  return fields
}

/** One character for each byte. */
function asCharacters(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return text
}
