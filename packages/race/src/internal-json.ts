/** The parser of hand-written JSON for Lockstep's own packages, without the cost of loading a search. It may change in any release. */
export { parseJson } from './file/json.ts'
