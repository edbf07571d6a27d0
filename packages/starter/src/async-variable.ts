import { assert } from '@lockstep/process'
import { asyncLocalStorage, type AsyncVariable } from '@lockstep/process/internal'

/** A value that follows the calling code through `await`. */
export function asyncVariable<Value>(): AsyncVariable<Value> {
  const Storage = asyncLocalStorage()
  assert(Storage !== undefined, '@lockstep/tx/orm does not load without AsyncLocalStorage')
  return new Storage()
}
