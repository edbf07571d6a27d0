/** Configures a live node's log output. */
export interface Journal {
  /** The log level of each mark. Other marks are not logged. */
  readonly levels: Readonly<Record<string, 'debug' | 'info' | 'warn'>>
  /** Derives a status, such as the current leader, from `process.view()`. It is logged when it changes. */
  standing(
    view: unknown,
  ): { readonly text: string; readonly facts: Readonly<Record<string, unknown>> } | undefined
}
