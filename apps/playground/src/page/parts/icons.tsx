/** The page's icons, from Lucide 1.48 (https://lucide.dev). Their licence is in NOTICE. */
import type { JSX } from 'solid-js'

interface IconProps {
  readonly size: number
  readonly role?: 'img'
  readonly 'aria-label'?: string
}

export type Icon = (props: IconProps) => JSX.Element

/** An icon of outlines on a grid of 24 by 24. Screen readers skip it unless it has a label. */
export function icon(...paths: readonly string[]): Icon {
  return (props) => (
    <svg
      width={props.size}
      height={props.size}
      viewBox="0 0 24 24"
      fill="none"
      stroke="currentColor"
      stroke-width="2"
      stroke-linecap="round"
      stroke-linejoin="round"
      role={props.role}
      aria-label={props['aria-label']}
      aria-hidden={props['aria-label'] === undefined}
    >
      {paths.map((path) => (
        <path d={path} />
      ))}
    </svg>
  )
}

export const ChartGantt: Icon = icon('M10 6h8', 'M12 16h6', 'M3 3v16a2 2 0 0 0 2 2h16', 'M8 11h7')
export const Check: Icon = icon('M20 6 9 17l-5-5')
export const ChevronLeft: Icon = icon('m15 18-6-6 6-6')
export const ChevronRight: Icon = icon('m9 18 6-6-6-6')
export const ChevronsLeft: Icon = icon('m11 17-5-5 5-5', 'm18 17-5-5 5-5')
export const ChevronsRight: Icon = icon('m6 17 5-5-5-5', 'm13 17 5-5-5-5')
export const CircleDashed: Icon = icon(
  'M10.1 2.182a10 10 0 0 1 3.8 0',
  'M13.9 21.818a10 10 0 0 1-3.8 0',
  'M17.609 3.721a10 10 0 0 1 2.69 2.7',
  'M2.182 13.9a10 10 0 0 1 0-3.8',
  'M20.279 17.609a10 10 0 0 1-2.7 2.69',
  'M21.818 10.1a10 10 0 0 1 0 3.8',
  'M3.721 6.391a10 10 0 0 1 2.7-2.69',
  'M6.391 20.279a10 10 0 0 1-2.69-2.7',
)
export const CircleQuestionMark: Icon = icon(
  'M2 12a10 10 0 0 0 20 0a10 10 0 0 0 -20 0z',
  'M9.09 9a3 3 0 0 1 5.83 1c0 2-3 3-3 3',
  'M12 17h.01',
)
export const Copy: Icon = icon(
  'M10 8h10a2 2 0 0 1 2 2v10a2 2 0 0 1 -2 2h-10a2 2 0 0 1 -2 -2v-10a2 2 0 0 1 2 -2z',
  'M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2',
)
export const Dices: Icon = icon(
  'M4 10h8a2 2 0 0 1 2 2v8a2 2 0 0 1 -2 2h-8a2 2 0 0 1 -2 -2v-8a2 2 0 0 1 2 -2z',
  'm17.92 14 3.5-3.5a2.24 2.24 0 0 0 0-3l-5-4.92a2.24 2.24 0 0 0-3 0L10 6',
  'M6 18h.01',
  'M10 14h.01',
  'M15 6h.01',
  'M18 9h.01',
)
export const Dot: Icon = icon('M11 12a1 1 0 0 0 2 0a1 1 0 0 0 -2 0z')
export const Ellipsis: Icon = icon(
  'M11 12a1 1 0 0 0 2 0a1 1 0 0 0 -2 0z',
  'M18 12a1 1 0 0 0 2 0a1 1 0 0 0 -2 0z',
  'M4 12a1 1 0 0 0 2 0a1 1 0 0 0 -2 0z',
)
export const GitBranch: Icon = icon(
  'M15 6a9 9 0 0 0-9 9V3',
  'M15 6a3 3 0 0 0 6 0a3 3 0 0 0 -6 0z',
  'M3 18a3 3 0 0 0 6 0a3 3 0 0 0 -6 0z',
)
export const Maximize: Icon = icon(
  'M8 3H5a2 2 0 0 0-2 2v3',
  'M21 8V5a2 2 0 0 0-2-2h-3',
  'M3 16v3a2 2 0 0 0 2 2h3',
  'M16 21h3a2 2 0 0 0 2-2v-3',
)
export const MenuLines: Icon = icon('M4 5h16', 'M4 12h16', 'M4 19h16')
export const OctagonPause: Icon = icon(
  'M10 15V9',
  'M14 15V9',
  'M2.586 16.726A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2h6.624a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586z',
)
export const Pause: Icon = icon(
  'M15 3h3a1 1 0 0 1 1 1v16a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-16a1 1 0 0 1 1 -1z',
  'M6 3h3a1 1 0 0 1 1 1v16a1 1 0 0 1 -1 1h-3a1 1 0 0 1 -1 -1v-16a1 1 0 0 1 1 -1z',
)
export const Play: Icon = icon(
  'M5 5a2 2 0 0 1 3.008-1.728l11.997 6.998a2 2 0 0 1 .003 3.458l-12 7A2 2 0 0 1 5 19z',
)
export const Plus: Icon = icon('M5 12h14', 'M12 5v14')
export const Redo2: Icon = icon(
  'm15 14 5-5-5-5',
  'M20 9H9.5A5.5 5.5 0 0 0 4 14.5A5.5 5.5 0 0 0 9.5 20H13',
)
export const Search: Icon = icon('m21 21-4.34-4.34', 'M3 11a8 8 0 0 0 16 0a8 8 0 0 0 -16 0z')
export const StepBack: Icon = icon(
  'M13.971 4.285A2 2 0 0 1 17 6v12a2 2 0 0 1-3.029 1.715l-9.997-5.998a2 2 0 0 1-.003-3.432z',
  'M21 20V4',
)
export const StepForward: Icon = icon(
  'M10.029 4.285A2 2 0 0 0 7 6v12a2 2 0 0 0 3.029 1.715l9.997-5.998a2 2 0 0 0 .003-3.432z',
  'M3 4v16',
)
export const Undo2: Icon = icon(
  'M9 14 4 9l5-5',
  'M4 9h10.5a5.5 5.5 0 0 1 5.5 5.5a5.5 5.5 0 0 1-5.5 5.5H11',
)
export const X: Icon = icon('M18 6 6 18', 'm6 6 12 12')
export const ZoomIn: Icon = icon(
  'M3 11a8 8 0 0 0 16 0a8 8 0 0 0 -16 0z',
  'M21 21L16.65 16.65',
  'M11 8L11 14',
  'M8 11L14 11',
)
export const ZoomOut: Icon = icon(
  'M3 11a8 8 0 0 0 16 0a8 8 0 0 0 -16 0z',
  'M21 21L16.65 16.65',
  'M8 11L14 11',
)
