import type { Message } from '@lockstep/process'

/** The link of a client to a node in its own process. Messages pass by reference, and at once. */
export interface Attachment {
  send(number: number, request: Message): void
  close(): void
}
