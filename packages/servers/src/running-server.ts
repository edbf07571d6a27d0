/** A real server on the loopback address, for a test or a benchmark. */
export interface RunningServer {
  readonly host: string
  /** The port. A restart does not change it. */
  readonly port: number
  /**
   * The address in the form that clients expect, such as
   * `postgres://postgres@127.0.0.1:20543/postgres`.
   */
  readonly url: string
  /** The process id. It changes with every restart. */
  readonly pid: number
  /** Returns the last lines of the server's log. */
  logTail(): string
  /** Stops the server gracefully and removes its data. Kills the server if this takes too long. Idempotent. */
  stop(): Promise<void>
  /** Kills the server and all its children at once (SIGKILL), like a crash. Its data stays. */
  kill(): Promise<void>
  /**
   * Starts the server again with the same data and port. If it is running, it is first stopped gracefully.
   *
   * Resolves when the server is ready. Rejects with a `ServerError`.
   */
  restart(): Promise<void>
}
