import { unreachable } from '@lockstep/process'
import type { RaceResponse } from '../file/settings.ts'
import type { Reply } from '../statement.ts'

/** What a program usually branches on. Unlike the reply, it does not vary with ids and times. */
export function outlineOf(reply: Reply | undefined): 'none' | 'some' | 'error' {
  switch (reply?.type) {
    case 'rows':
      return reply.count === 0 || reply.first.join() === '0' ? 'none' : 'some'
    case 'changed':
      return reply.count === 0 ? 'none' : 'some'
    case 'value':
      return reply.text === '0' ? 'none' : 'some'
    case 'ok':
      return 'some'
    case 'nil':
    case undefined:
      return 'none'
    case 'error':
    case 'closed':
      return 'error'
    default:
      return unreachable(reply)
  }
}

/** The number of rows or elements in a reply, and otherwise its outline. */
export function sizeOf(reply: Reply | undefined): number | string {
  if (reply?.type === 'rows') return reply.count
  const isList = reply?.type === 'value' && reply.text.startsWith('[')
  return isList ? reply.text.split(', ').length : outlineOf(reply)
}

export const noResponse: RaceResponse = { status: 0, body: '' }

/** Whether a client cannot tell if its request took effect. */
export function isIndeterminate({ status }: RaceResponse): boolean {
  return status === 0 || status >= 500
}
