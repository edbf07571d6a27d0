import type { Command } from './server-process.ts'

/** The directory, the ports and the settings of one server. */
export interface ServerConfig {
  readonly directory: string
  /** As many ports as the program needs. Clients use the first one. */
  readonly ports: readonly number[]
  /** Settings with the server's own names. They come after the settings that this package needs. */
  readonly settings: Readonly<Record<string, string>>
}

/** How to run one kind of server. */
export interface ServerProgram {
  /** The number of ports that it listens on. */
  readonly ports: number
  /** Installation instructions for the user. */
  readonly remedy: string
  /** The signal that stops the server gracefully, without waiting for its clients. */
  readonly stopSignal: NodeJS.Signals
  /** Returns the paths of all needed files. `undefined` stands for a missing one. */
  find(): readonly (string | undefined)[]
  /** Creates the data directory, once, before the first start. */
  prepare?(config: ServerConfig): Promise<void>
  command(config: ServerConfig): Promise<Command>
  url(port: number): string
  /** Whether the server is ready for clients. */
  isUp(port: number): Promise<boolean>
}
