/** What a picture needs only once somebody acts on it. */
import '../styles/actions.css'

export { HealButton } from './heal-button.tsx'
export { Popover } from './popover.tsx'
