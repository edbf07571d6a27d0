import { platform } from '@lockstep/process/internal'
import { ResponseStatusError } from './response-status-error.ts'

type Decoder = InstanceType<typeof platform.TextDecoder>

/**
 * The decoder of the charset that a content type names. JSON is UTF-8 whatever its header says (RFC 8259,
 * section 11). `decode` throws a `ResponseStatusError` of 400 for bytes that are not in the charset. A byte
 * order mark is dropped from a body, but belongs to the value of a field.
 *
 * @throws {ResponseStatusError} 415 if the charset is not known.
 */
export function decoderOf(type = '', of: 'body' | 'field' = 'body'): Decoder {
  const [, charset = 'UTF-8'] = /[/+]json\b/i.test(type)
    ? []
    : (/;\s*charset="?([\w.:-]{1,40})/i.exec(type) ?? [])
  let decoder: Decoder
  try {
    decoder = new platform.TextDecoder(charset, { fatal: true, ignoreBOM: of === 'field' })
  } catch (cause) {
    throw new ResponseStatusError(415, `the charset ${charset} is not known`, { cause })
  }
  return {
    encoding: decoder.encoding,
    decode(bytes) {
      try {
        return decoder.decode(bytes)
      } catch (cause) {
        throw new ResponseStatusError(400, `the body is not ${charset}`, { cause })
      }
    },
  }
}
