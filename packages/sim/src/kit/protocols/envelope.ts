import type { Message } from '@lockstep/process'
import { clippedToFit } from '@lockstep/process/internal'

/** A message between async nodes and their clients. The body is nested, so it may have any field. */
export interface Envelope extends Message {
  readonly body: unknown
  /** The ID of a request that expects a reply. */
  readonly id?: number
  /** In a reply: the request's ID. */
  readonly re?: number
}

/** Data in at most `lengthMax` characters, for pictures. */
export function abbreviate(data: unknown, lengthMax: number): string {
  const text = (JSON.stringify(data) ?? '')
    .replaceAll('"', '')
    .replace(/^\{(.*)\}$/, '$1')
    .replaceAll(',', ', ')
  return clippedToFit(text, lengthMax)
}
