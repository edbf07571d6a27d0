export { isLoopback } from '@lockstep/process/internal'
