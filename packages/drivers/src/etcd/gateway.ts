/** The HTTP side of etcd's JSON gateway. */
import type { AbortSignal, InterruptibleClock } from '@lockstep/process'
import { platform } from '@lockstep/process/internal'
import { versionGuard } from '../version-guard.ts'
import type { Addresses } from './addresses.ts'
import { errorOfReply, unreachableMember } from './failures.ts'
import { Login } from './login.ts'
import { Members } from './members.ts'
import type { EtcdCall } from './port.ts'

interface Reply {
  readonly ok: boolean
  text(): Promise<string>
}

/** The subset of the platform's `fetch` that Lockstep uses. */
export type GatewayFetch = (
  url: string,
  options: {
    readonly method?: 'POST'
    readonly body?: string
    readonly headers?: Record<string, string>
    readonly signal: AbortSignal
  },
) => Promise<Reply & { readonly status?: number; readonly body: unknown }>

/** The two kinds of requests to a gateway. */
export interface Gateway {
  readonly call: EtcdCall
  /** Resolves with the first event of a watch. Rejects if the watch is refused or ends. */
  firstEvent(request: object, signal: AbortSignal): Promise<void>
}

/** The calls that are safe to send to two members. A duplicate lease just expires. */
const idempotentPaths = new Set(['kv/range', 'lease/keepalive', 'lease/grant', 'auth/authenticate'])

/** A watch response for one key has a few hundred characters. */
const lineLengthMax = 2 ** 20

/**
 * Posts each call, without a timeout or a version check.
 *
 * @internal
 */
export function postingCalls(
  url: string,
  post: (
    url: string,
    options: { readonly method: 'POST'; readonly body: string },
  ) => Promise<Reply>,
): EtcdCall {
  return async (path, body) => {
    const reply = await post(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })
    const text = await reply.text()
    if (!reply.ok) throw new Error(`etcd answered ${path} with ${text}`)
    return JSON.parse(text)
  }
}

export function gatewayAt(
  { urls, credentials }: Addresses,
  fetch: GatewayFetch,
  clock: InterruptibleClock,
): Gateway {
  const members = new Members(urls, clock)
  // Before version 3.4, the gateway has other paths.
  const guard = versionGuard('etcd', '3.4')
  const fetchVersion = async (url: string, signal: AbortSignal): Promise<string> => {
    const { text } = await read(url, () => fetch(`${url}/version`, { signal }))
    return /"etcdserver":\s*"([\d.]+)/.exec(text)?.[1] ?? ''
  }
  const post = (path: string, body: object, token?: string): Promise<unknown> =>
    members.send(async (url, signal) => {
      const { ok, status, text } = await read(url, () =>
        fetch(`${url}/v3/${path}`, postOptions(body, token, signal)),
      )
      // A call that streams, such as `lease/keepalive`, reports its failure under the status 200.
      if (!ok || !/^\s*\{(?!\s*"error")/.test(text)) throw errorOfReply(url, path, status, text)
      return JSON.parse(text) as unknown
    }, idempotentPaths.has(path))
  const login =
    credentials &&
    new Login(
      async () => ((await post('auth/authenticate', credentials)) as { token: string }).token,
    )
  const send: Login['send'] = (request) =>
    login === undefined ? request(undefined) : login.send(request)
  return {
    call: (path, body) =>
      guard(
        () => members.send(fetchVersion, true),
        () => send((token) => post(path, body, token)),
      ),
    firstEvent: (request, signal) =>
      send(async (token) => {
        const reply = await fetch(`${members.url}/v3/watch`, postOptions(request, token, signal))
        await firstEventIn((reply.body ?? []) as AsyncIterable<Uint8Array>)
      }),
  }
}

function postOptions(
  body: object,
  token: string | undefined,
  signal: AbortSignal,
): Parameters<GatewayFetch>[1] {
  const headers = token === undefined ? {} : { headers: { authorization: token } }
  return { method: 'POST', body: JSON.stringify(body), signal, ...headers }
}

async function read(
  url: string,
  request: () => ReturnType<GatewayFetch>,
): Promise<{ readonly ok: boolean; readonly status: number; readonly text: string }> {
  try {
    const reply = await request()
    return { ok: reply.ok, status: reply.status ?? 500, text: await reply.text() }
  } catch (error) {
    throw unreachableMember(url, error)
  }
}

async function firstEventIn(stream: AsyncIterable<Uint8Array>): Promise<void> {
  const decoder = new platform.TextDecoder()
  let text = ''
  for await (const chunk of stream) {
    text += decoder.decode(chunk, { stream: true })
    const lines = text.split('\n')
    if (lines.slice(0, -1).some(isEvent) || text.length > lineLengthMax) return
    text = lines.at(-1) ?? ''
  }
  throw new Error(`the watch has ended: ${text}`)
}

/** The first line only says that the watch has begun. Throws if a line says that it has failed. */
function isEvent(line: string): boolean {
  const { result } = JSON.parse(line) as {
    readonly result?: Partial<Record<'created' | 'canceled', boolean>>
  }
  if (result === undefined || result.canceled === true)
    throw new Error(`the watch has failed: ${line}`)
  return result.created !== true
}
