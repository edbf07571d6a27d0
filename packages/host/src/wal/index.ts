/** The write-ahead log without the rest of the live world. */
export { syncDirectory } from './files.ts'
export { RecordLog, type RecordLogOptions } from './record-log.ts'
