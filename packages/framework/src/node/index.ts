export { componentScan, type ScanOptions } from './component-scan.ts'
export { requestListener, type RequestListenerOptions } from './request-listener.ts'
export { staticFiles } from './static-files.ts'
