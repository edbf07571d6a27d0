import type { PictureKind } from '@lockstep/sim'
import { download } from '../parts/download.tsx'

/** The pictures that only some lessons begin with. Each is downloaded by itself, to keep a first step small. */
export const pictureParts = {
  ring: download(() => import('../stage/stage.tsx')),
  bits: download(() => import('./bits/bits.tsx')),
  chart: download(() => import('./chart/chart.tsx')),
  system: download(() => import('./system/tiers/party-tiers.tsx')),
} as const

/** The Lab's tiers. */
export const architectureParts = download(() => import('./system/architecture/architecture.tsx'))

/** A composed lab's rules and requests, and the bar of an opened group. */
export const systemParts = download(() => import('./system/system.tsx'))

/** Never rejects. A failure is shown in the place of its picture. */
export async function loadPictures(kinds: readonly PictureKind[]): Promise<void> {
  const wanted = Object.entries(pictureParts).filter(([kind]) => kinds.some((one) => one === kind))
  await Promise.all(wanted.map(([, parts]) => parts.load()))
}
