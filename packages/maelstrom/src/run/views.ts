import type { Fact, TraceEvent } from '@lockstep/process'
import { commonReport, type Views, type Words } from '@lockstep/sim'
import { printable } from '../printable.ts'
import { type Json, type JsonObject, jsonText } from '../protocol/json.ts'
import { exactEnvelope, type Packet } from '../protocol/message.ts'
import type { Operation } from '../workloads/calls.ts'

/** How the page draws a run. It knows a program only by its messages and its logs. */
export const views: Pick<Views<Operation, Json>, 'glyph' | 'summary' | 'report' | 'name'> = {
  glyph(message) {
    const packet = message as Packet
    const body = 'line' in packet ? exactEnvelope(packet.line).body : packet.body
    return { shape: 'disc', epoch: undefined, label: printable(bodyText(body), 40) }
  },
  summary(view) {
    const { role } = view as { readonly role: string }
    return { shape: role === 'node' ? 'circle' : 'drum', role, epoch: 0, note: '' }
  },
  report: (event) => logOf(event) ?? commonReport(event),
  // Programs and their logs know clients by these ids.
  name: (id) => id,
}

export const words: Words = {
  en: { experiments: {}, sentences: { logged: '{node} logs: {line}' } },
  zh: { experiments: {}, sentences: { logged: '{node} 的日志：{line}' } },
}

export function operationText({ node, request }: Operation, result?: Json): string {
  const response = result === undefined || result === null ? '' : ` → ${jsonText(result)}`
  return printable(`${node}: ${bodyText(request)}${response}`, 120)
}

function bodyText({ type, msg_id: _id, in_reply_to: _re, ...fields }: JsonObject): string {
  const values = Object.entries(fields).map(([name, value]) => `${name}=${jsonText(value)}`)
  return [typeof type === 'string' ? type : '', ...values].join(' ').trim()
}

function logOf({ kind, node = '', data }: TraceEvent): Fact | undefined {
  return kind === 'mark' ? { say: 'logged', node, line: String(data) } : undefined
}
