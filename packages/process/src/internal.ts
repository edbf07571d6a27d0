/** Exports for Lockstep's own packages. They may change in any release. */
export { onAbort } from './async/abort-listeners.ts'
export { errorKinds } from './async/errors.ts'
export { KeyedSemaphore } from './async/keyed-semaphore.ts'
export { isMisspelling, isOneEditApart } from './async/misspelling.ts'
export { warn, warnOnce } from './async/observer.ts'
export { lenient, warnOfMisspelling } from './async/options.ts'
export {
  type AmbientTransaction,
  type AsyncVariable,
  asyncLocalStorage,
  captureContext,
  enableTransactionTracking,
  withoutGlobalTransaction,
  withoutTransactions,
  transactionVariables,
} from './async/transaction-variables.ts'
export { Wakeup } from './async/wakeup.ts'
export { exactJsonOf, parseExactJson } from './exact-json.ts'
export { sentencePlaceholder } from './fact.ts'
export { clipped, clippedToFit, counted } from './format.ts'
export { groupBy } from './group-by.ts'
export { isLoopback } from './loopback.ts'
export { html, Markup } from './markup.ts'
export { Outage, Outages } from './observe/outage.ts'
export { observerRule, type Report, reportTo } from './observe/report.ts'
export { failSpan, inSpan, isTracer, tracedIn, tracerRule } from './observe/tracing.ts'
export { platform } from './platform.ts'
export { drawAt, streamSeed } from './random-stream.ts'
export { entriesOf } from './recovered-entries.ts'
export { refusal } from './refusal.ts'
export type { SettingRules } from './replication/settings.ts'
export { snapshotList } from './replication/snapshot-list.ts'
export { inferRules } from './sql/infer-rules.ts'
export { type LexicalRules, SqlLexer, sqlNameCharacter } from './sql/lexer.ts'
export { maskSpans } from './sql/mask.ts'
