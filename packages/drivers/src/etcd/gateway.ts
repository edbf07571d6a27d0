/** The HTTP side of etcd's JSON gateway. */
import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import { versionGuard } from '../version-guard.ts'
import type { EtcdCall } from './port.ts'

interface Reply {
  readonly ok: boolean
  text(): Promise<string>
}

/** What Lockstep uses of the platform's `fetch`. */
export type GatewayFetch = (
  url: string,
  options: { readonly method?: 'POST'; readonly body?: string; readonly signal: AbortSignal },
) => Promise<Reply & { readonly body: unknown }>

/** The two kinds of requests to a gateway. */
export interface Gateway {
  readonly call: EtcdCall
  /** Resolves with the first event of a watch, or when its stream ends. */
  firstEvent(request: object, signal: AbortSignal): Promise<void>
}

/** A hanging connection must not hold up the requests that come later. */
const requestMsMax: Milliseconds = 5_000

/** A reply to a watch of one key has some hundred characters. */
const lineLengthMax = 2 ** 20

const platform = globalThis as unknown as {
  readonly TextDecoder: new () => {
    decode(bytes: Uint8Array, options: { readonly stream: true }): string
  }
}

/**
 * Posts each call, without a timeout and without a look at the server's version.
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

export function gatewayAt(url: string, fetch: GatewayFetch): Gateway {
  // Before version 3.4, the gateway has other paths.
  const guard = versionGuard('etcd', '3.4')
  const askVersion = async (signal: AbortSignal): Promise<string> => {
    const text = await (await fetch(`${url}/version`, { signal })).text()
    return /"etcdserver":\s*"([\d.]+)/.exec(text)?.[1] ?? ''
  }
  const post = (signal: AbortSignal): EtcdCall =>
    postingCalls(url, (to, options) => fetch(to, { ...options, signal }))
  return {
    call: (path, body) =>
      guard(
        () => timed(askVersion),
        () => timed((signal) => post(signal)(path, body)),
      ),
    async firstEvent(request, signal) {
      const body = JSON.stringify(request)
      const reply = await fetch(`${url}/v3/watch`, { method: 'POST', body, signal })
      await firstEventIn((reply.body ?? []) as AsyncIterable<Uint8Array>)
    },
  }
}

function timed<Result>(work: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
  const late = (): Error => new Error(`etcd did not answer within ${requestMsMax} ms`)
  const deadline = new Deadline({ timeoutMs: requestMsMax, late, background: true })
  return work(deadline.signal).finally(() => deadline.clear())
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
}

/** The first line only says that the watch has begun. */
function isEvent(line: string): boolean {
  const { result } = JSON.parse(line) as { readonly result?: { readonly created?: boolean } }
  return result?.created !== true
}
