/** The part of the session protocol that serves the checks of a live run. */

export type LiveVerdictRequest =
  /** Heals, reads everything back, and gives the final verdict. */
  | { readonly type: 'conclude'; readonly request: number }
  /** Requests the history as a file that `lockstep judge` reads. */
  | { readonly type: 'save-history'; readonly request: number }
