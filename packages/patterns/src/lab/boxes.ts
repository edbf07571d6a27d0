/** A cache, a table or an object, with what it holds at one moment. Titles and notes are English phrases. */
export interface TracedBox {
  readonly title: string
  readonly note?: string
  readonly rows: readonly {
    /** Names and values are code, and stay untranslated. */
    readonly name: string
    readonly value?: string
    readonly note?: string
    /** From 1. Equal colours mean the same object or value. */
    readonly colour?: number
    readonly isWrong?: boolean
  }[]
}

/** Every state that a small system can reach, for a reader who chooses the moves. The first state is the start. */
export interface StateGraph {
  readonly title: string
  /** Each box stands here once, because most states differ in few of them. */
  readonly boxes: readonly TracedBox[]
  readonly states: readonly {
    /** Positions in `boxes`. */
    readonly boxes: readonly number[]
    readonly moves: readonly { readonly label: string; readonly to: number }[]
    /** What the reader has brought about, as an English phrase. */
    readonly outcome?: { readonly text: string; readonly isWrong: boolean }
  }[]
}
