/** What the page's sandbox needs to grade, without Node. It may change in any release. */
export { Program } from '../answer/program.ts'
export { challenges } from '../catalogue.ts'
export { grade } from './grade.ts'
export { heartbeat } from './heartbeat.ts'
