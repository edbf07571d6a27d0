import type { Milliseconds } from '@lockstep/process'
import type { WebSocket } from 'ws'

/** How long the other side gets to read the last messages and to close the connection too. */
export const closeTimeoutMs: Milliseconds = 250

/**
 * Closes a connection gracefully, and terminates it after a timeout. A paused process never responds, and an
 * open connection keeps this process alive.
 */
export function closeGracefully(socket: WebSocket, code?: number, reason?: string): void {
  if (socket.readyState === socket.CLOSED) return
  socket.close(code, reason)
  const timer = setTimeout(() => socket.terminate(), closeTimeoutMs).unref()
  socket.once('close', () => clearTimeout(timer))
}
