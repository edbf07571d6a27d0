/**
 * The JSON of the column `calls`.
 *
 * Earlier releases share the table during a rolling upgrade, and refuse a call with a field that they do not know. So a
 * call with types has the key `result` twice: first for the types, as a string, and then for the result. `JSON.parse`
 * keeps only the last one. No value of the application has a key twice.
 */
import { asciiJson } from '../core/stored-value.ts'
import type { TriedCall } from './fence.ts'

const shadowedTypes = /,"result":("[^"\\]*(?:\\.[^"\\]*)*"),"result":/g

export function callsText(calls: readonly TriedCall[]): string {
  const texts = calls.map(({ types, ...call }) => {
    if (types === undefined) return asciiJson(call)
    const head = asciiJson({ ...call, result: JSON.stringify(types) }).slice(0, -1)
    return `${head},"result":${asciiJson(call.result)}}`
  })
  return `[${texts.join()}]`
}

export function parseCalls(text: string): unknown {
  return JSON.parse(
    text.replace(shadowedTypes, (_, types: string) => `,"types":${JSON.parse(types)},"result":`),
  )
}
