import { platform } from '@lockstep/process/internal'
import type { EtcdKey } from './port.ts'

export function bytesOf(key: EtcdKey): Uint8Array {
  return typeof key === 'string' ? new platform.TextEncoder().encode(key) : key
}

export function toBase64(key: EtcdKey): string {
  return platform.btoa(Array.from(bytesOf(key), (byte) => String.fromCharCode(byte)).join(''))
}

/** Decodes base64 as UTF-8, without the first `skipped` bytes. */
export function fromBase64(base64: string, skipped = 0): string {
  const bytes = Uint8Array.from(platform.atob(base64).slice(skipped), (one) => one.charCodeAt(0))
  return new platform.TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
}
