import { type JSX, splitProps } from 'solid-js'
import { type Address, homeAddress, writeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'

/** An anchor with client-side navigation on a plain click. */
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
