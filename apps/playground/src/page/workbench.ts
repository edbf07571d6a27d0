/** What neither a lesson nor the first page needs, as one download. */
import './styles/outside.css'
import './styles/compare.css'
import './styles/dialogs.css'

export { Compare } from './compare/compare.tsx'
export { Help } from './dialogs/help.tsx'
export { Palette } from './dialogs/palette.tsx'
export { Partition } from './dialogs/partition.tsx'
export { Frame } from './frame.tsx'
