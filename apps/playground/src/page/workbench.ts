/** The lazily loaded chunk for everything that lessons and the home page do not need. */
import './styles/workbench.css'
import './styles/outside.css'
import './styles/compare.css'
import './styles/dialogs.css'
import { loadControls } from './stage/load-controls.ts'

export { Compare } from './compare/compare.tsx'
export { Help } from './dialogs/help.tsx'
export { Palette } from './dialogs/palette.tsx'
export { Partition } from './dialogs/partition.tsx'
export { Workbench } from './workbench-layout.tsx'

// Every screen prefetches this chunk, so menus still open if the connection is lost later.
void loadControls()
