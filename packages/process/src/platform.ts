/**
 * Types of the globals that Node and browsers provide. The libraries compile without the DOM's or Node's
 * declarations, so that they cannot depend on either by accident.
 */

interface Response {
  readonly ok: boolean
  readonly status: number
  readonly headers: { get(name: string): string | null }
  readonly body: AsyncIterable<Uint8Array> | null
  text(): Promise<string>
  formData(): Promise<Iterable<readonly [name: string, value: unknown]>>
}

interface TextDecoder {
  readonly encoding: string
  decode(bytes: Uint8Array, options?: { readonly stream: true }): string
}

interface NodeBuffer extends Uint8Array {
  toString(encoding?: 'latin1' | 'utf8'): string
}

interface MessageChannel {
  readonly port1: {
    onmessage?: (() => void) | null
    addEventListener?(type: 'message', listener: () => void): void
  }
  readonly port2: { postMessage(message: unknown): void }
}

interface Platform {
  readonly AbortController: new () => { readonly signal: unknown; abort(reason: unknown): void }
  readonly AbortSignal: { any<Signal>(signals: readonly Signal[]): Signal }
  readonly TextEncoder: new () => {
    encode(text: string): Uint8Array
    encodeInto(text: string, bytes: Uint8Array): { readonly read: number; readonly written: number }
  }
  readonly TextDecoder: new (
    charset?: string,
    options?: { readonly fatal?: true; readonly ignoreBOM?: boolean },
  ) => TextDecoder
  btoa(bytes: string): string
  atob(base64: string): string
  readonly fetch: (url: string, init: object) => Promise<Response>
  readonly Headers: new (init: unknown) => { set(name: string, value: string): void }
  readonly Response: new (body: string | Uint8Array, init: object) => Response
  readonly URL: {
    new (url: string): Readonly<Record<'href' | 'username' | 'password', string>>
    canParse(url: string): boolean
  }
  readonly crypto: {
    readonly subtle: { digest(algorithm: 'SHA-1', bytes: Uint8Array): Promise<ArrayBuffer> }
  }
  readonly console: Readonly<Record<'info' | 'warn' | 'error', (message: string) => void>>
  /** Absent in browsers. */
  readonly Buffer?: {
    from(text: string, encoding?: 'latin1' | 'utf8'): NodeBuffer
    concat(parts: readonly Uint8Array[]): NodeBuffer
    byteLength(text: string): number
  }
  /** Absent in browsers. */
  readonly setImmediate?: (done: () => void) => unknown
  readonly MessageChannel?: new () => MessageChannel
  /** Absent in browsers. */
  readonly process?: {
    emitWarning?(message: string, type: string): void
    getBuiltinModule?(name: string): unknown
  }
}

interface NondeterministicGlobals {
  readonly performance: { now(): number }
  readonly crypto: { getRandomValues(bytes: Uint8Array): unknown }
  /** The timer is a number in browsers, and an object in Node. */
  setTimeout(callback: () => void, ms: number): { unref?(): void }
  clearTimeout(timer: unknown): void
}

/** The globals that library code may use. */
export const platform = globalThis as unknown as Platform

/** Only for `systemClock` and `systemRandomness`. Other code uses those ports, so that it can be simulated. */
export const nondeterministic = globalThis as unknown as NondeterministicGlobals
