/** Exports for Lockstep's own packages. They may change in any release. */
export { isRedisDenial } from './redis/denial.ts'
export { RedisCheck } from './redis/redis-check.ts'
export {
  evictionRisk,
  mysqlRisks,
  persistenceRisk,
  postgresRisks,
  refuseRisks,
  reportRisks,
  type ServerRisk,
} from './server-risks.ts'
export { checkSqlServer, DurableSql } from './sql/durable-sql.ts'
export { isPermissionDenied } from './sql/failures.ts'
export { hexLiteral, isAutocommitted } from './sql/mysql-formats.ts'
export { notePrepared } from './sql/mysql-prepared.ts'
export { decimalTypeOf, exactTypeOf, isNumeral, numeralOf } from './sql/parameters/numerals.ts'
export { backendOf, handshakeIdOf, hasPooler, isProxied, sharesBackends } from './sql/pooler.ts'
export { forcedFlush, unflushedSequence } from './sql/postgres-flush.ts'
export { afterPin } from './sql/postgres-pin.ts'
export { inQueryForm, sqlOf, withQueryForms } from './sql/query-forms.ts'
export { type ConnectionHolder, holderOf, isNestedWork } from './sql/overflow.ts'
export { twinOf, withCallerReserve, withOverflow, withReserve } from './sql/reserve.ts'
export { isClientProxy, unwrappedDriver, markAsProxyOf } from './sql/client-proxy.ts'
export { codeOf } from './sql/sql-code.ts'
export { tableRisks } from './sql/table-risks.ts'
export { haveDifferentClients } from './sql/common-driver.ts'
export { answeringIsFirst, isFirstStatement } from './sql/first-statement.ts'
export { isBefore } from './sql/versions.ts'
