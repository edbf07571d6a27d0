/** Names of earlier releases. `docs/upgrading.md` says what to write instead. */
import type { IdOrigin } from './ids/field-truth.ts'

/** @deprecated Use `IdOrigin`. */
export type Made = IdOrigin
