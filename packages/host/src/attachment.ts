import type { Message } from '@lockstep/process'

/** A client's in-process link to a node. Messages are passed synchronously, by reference. */
export interface Attachment {
  send(number: number, request: Message): void
  close(): void
}
