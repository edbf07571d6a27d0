/** Pools for ORMs and query builders. Their statements run in the global transaction of the code that sends them. */
export { type Following, outsideTransaction } from './branch-resolver.ts'
export { mysqlOrmPool } from './mysql-pool.ts'
export { postgresOrmPool } from './postgres-pool.ts'
