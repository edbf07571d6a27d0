/**
 * What the page shows: the first page, one experiment for a reader, the same run with every
 * instrument, the run beside another one, the challenges, or a run from a file.
 */
export type Face = 'home' | 'lesson' | 'workbench' | 'compare' | 'challenge' | 'run'

const named: readonly Face[] = ['workbench', 'compare', 'challenge', 'run']

/** Whether a face plays recordings in a player of its own, and not the run of the session. */
export function playsRecordings(face: Face): boolean {
  return face === 'challenge' || face === 'run'
}

/** The parts of the first page: the course, the map of all topics, a quiz, or a chapter's sheet. */
export type Tab = 'course' | 'map' | 'quiz' | 'sheet'

const tabs: readonly Tab[] = ['course', 'map', 'quiz', 'sheet']

/** What the address of the page says: which face, which run, and which moment of it. */
export interface Address {
  readonly face: Face
  /** On the first page: the name of the area whose lessons it lists. */
  readonly area: string | undefined
  /** On the first page: the part that the reader chose. */
  readonly tab: Tab | undefined
  /** The chapter of a quiz or a sheet. A quiz without one asks what was answered wrongly. */
  readonly chapter: string | undefined
  /** The id of an experiment. */
  readonly experiment: string | undefined
  /** The id of a challenge. Without one, the face of the challenges lists them. */
  readonly challenge: string | undefined
  /** The scenario, if it is not that of the experiment. In a challenge: somebody's code. */
  readonly link: string | undefined
  /** The step of the guide, from 0. */
  readonly step: number
  /** The moment in milliseconds, if it is not that of the step. */
  readonly atMs: number | undefined
}

/** The first page. */
export const homeAddress: Address = {
  face: 'home',
  area: undefined,
  tab: undefined,
  chapter: undefined,
  experiment: undefined,
  challenge: undefined,
  link: undefined,
  step: 0,
  atMs: undefined,
}

/** These parameters belong to the run. All others, such as the language, stay. */
const own = ['area', 'tab', 'chapter', 'experiment', 'challenge', 'view', 'step', 'at'] as const

/** Reads an address. A number that makes no sense counts as missing. */
export function readAddress({ search, hash }: Pick<URL, 'search' | 'hash'>): Address {
  const given = new URLSearchParams(search)
  const experiment = given.get('experiment') ?? undefined
  const challenge = given.get('challenge') ?? undefined
  const view = challenge === undefined ? given.get('view') : 'challenge'
  const link = hash.length > 1 ? hash.slice(1) : undefined
  const isHome = experiment === undefined && link === undefined
  const step = Number(given.get('step') ?? 1)
  const at = Number(given.get('at') ?? Number.NaN)
  return {
    face: named.find((face) => face === view) ?? (isHome ? 'home' : 'lesson'),
    area: given.get('area') ?? undefined,
    tab: tabs.find((tab) => tab === given.get('tab')),
    chapter: given.get('chapter') ?? undefined,
    experiment,
    challenge,
    link,
    step: Number.isSafeInteger(step) && step > 0 ? step - 1 : 0,
    atMs: Number.isFinite(at) && at >= 0 ? at : undefined,
  }
}

/** Writes an address into a URL. */
export function writeAddress(
  into: URL,
  { face, area, tab, chapter, experiment, challenge, link, step, atMs }: Address,
): URL {
  const url = new URL(into)
  for (const name of own) url.searchParams.delete(name)
  url.hash = link ?? ''
  if (area !== undefined) url.searchParams.set('area', area)
  if (tab !== undefined) url.searchParams.set('tab', tab)
  if (chapter !== undefined) url.searchParams.set('chapter', chapter)
  if (experiment !== undefined) url.searchParams.set('experiment', experiment)
  if (challenge !== undefined) url.searchParams.set('challenge', challenge)
  else if (named.includes(face)) url.searchParams.set('view', face)
  if (step > 0) url.searchParams.set('step', String(step + 1))
  if (atMs !== undefined) url.searchParams.set('at', String(atMs))
  return url
}
