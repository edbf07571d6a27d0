import type { JSX } from 'solid-js'
import { homeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import { texts } from '../texts.ts'

/** The logo, which links to the home page. */
export function Brand(): JSX.Element {
  const { open } = useApp()
  return (
    <button
      type="button"
      class="brand"
      title={texts.home.open}
      data-testid="home"
      onClick={() => open(homeAddress)}
    >
      <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
        <circle cx="10" cy="5" r="2.6" />
        <circle cx="4.5" cy="14.5" r="2.6" />
        <circle cx="15.5" cy="14.5" r="2.6" />
      </svg>
      {texts.product}
    </button>
  )
}
