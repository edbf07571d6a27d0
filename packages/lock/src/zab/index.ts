export { zabLocks, type ZabLocksOptions } from './zab-locks.ts'
