/** What the cluster view needs only once somebody points at it, or outside of lessons. */
export { describe } from './describe.ts'
export { Members } from './members.tsx'
export { menuFor } from './menu-for.ts'
export { RegionButton } from './region-button.tsx'
export { Tooltip } from './tooltip.tsx'
