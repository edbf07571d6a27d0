// Vitest and editors look for this file. The configurations are in `test/config`.
export { default } from './test/config/fast.ts'
