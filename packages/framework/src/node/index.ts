export { componentScan, type ScanOptions } from './component-scan.ts'
export { requestListener, type RequestListenerOptions } from './request-listener.ts'
export { staticFiles } from './static-files.ts'
export { registerShutdownHook, WebServer, webServer, type WebServerOptions } from './web-server.ts'
