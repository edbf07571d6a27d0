/** Exports for Lockstep's own packages. They may change in any release. */
export { enterSqlFence } from './sql/sql-fence.ts'
