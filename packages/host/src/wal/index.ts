/** The write-ahead log without the rest of the live runtime. */
export { syncDirectory } from './files.ts'
export { RecordLog, type RecordLogOptions } from './record-log.ts'
