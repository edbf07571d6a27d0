/** Names of earlier releases. Their tags say what to use instead. */
import type { IdOrigin } from './ids/field-truth.ts'

/** @deprecated Use `IdOrigin`. */
export type Made = IdOrigin
