/** What only Lockstep's own packages use. These names may change in any release. */
export { exitCodeOfRefusal } from './refusal.ts'
