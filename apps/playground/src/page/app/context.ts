import { createContext, useContext } from 'solid-js'
import type { Address } from './address.ts'
import type { Guide } from './guide.ts'
import type { Answered, Finished } from './finished.ts'
import type { View } from './view.ts'
import type { Model } from './model.ts'

/** The things that every part of the page can reach. */
export interface App {
  readonly model: Model
  readonly view: View
  readonly guide: Guide
  readonly finished: Finished
  readonly answered: Answered
  /** Goes to a place of the page. */
  readonly open: (address: Address) => void
}

export const AppContext = createContext<App>()

export function useApp(): App {
  const app = useContext(AppContext)
  if (app === undefined) throw new Error('no AppContext above this component')
  return app
}
