/** What only Lockstep's own packages need. It may change in any release. */
export { RedisCheck } from './redis/redis-check.ts'
export {
  evictionRisk,
  mysqlRisks,
  persistenceRisk,
  postgresRisks,
  refuseRisks,
  type ServerRisk,
} from './server-risks.ts'
export { checkSqlServer, DurableSql } from './sql/durable-sql.ts'
export { forcedFlush, unflushedSequence } from './sql/postgres-flush.ts'
export { withReserve } from './sql/reserve.ts'
export { isStandIn, ownDriver, standingInFor } from './sql/stand-in.ts'
export { tableRisks } from './sql/table-risks.ts'
export { haveDifferentClients } from './sql/common-driver.ts'
