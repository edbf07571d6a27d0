import { type JSX, splitProps } from 'solid-js'
import { type Address, homeAddress, writeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'

/** A real link to a place of the page. A plain click goes there without loading the page again. */
export function Link(
  props: JSX.AnchorHTMLAttributes<HTMLAnchorElement> & { to: Partial<Address> },
): JSX.Element {
  const { open } = useApp()
  const [own, others] = splitProps(props, ['to'])
  const address = (): Address => ({ ...homeAddress, ...own.to })
  return (
    <a
      {...others}
      href={writeAddress(new URL(location.href), address()).href}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        open(address())
      }}
    />
  )
}
