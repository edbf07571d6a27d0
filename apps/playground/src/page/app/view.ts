import type { PictureKind } from '@lockstep/sim'
import { type Accessor, createSignal } from 'solid-js'
import { type Address, readAddress, type ScreenName, type Tool } from './address.ts'
import { createSetting } from '../browser-storage/settings.ts'
import { createTheme, type Theme } from './theme.ts'

/** The dialog that is open. */
type Dialog = 'help' | 'palette' | 'partition'

type HomeSelection = Pick<Address, 'area' | 'tab' | 'chapter'>
type Study = Pick<Address, 'versus' | 'vary'>
type OpenChallenge = Pick<Address, 'challenge' | 'link'>

/** The arrangement of the page: open panels, and their filters. */
export interface View {
  readonly screen: Accessor<ScreenName>
  readonly setScreen: (screen: ScreenName) => void
  /** The home page's selected area, tab and chapter. */
  readonly home: Accessor<HomeSelection>
  readonly setHome: (selection: HomeSelection) => void
  /** What the Lab's run is compared with, and how it is varied. */
  readonly study: Accessor<Study>
  readonly setStudy: (change: Partial<Study>) => void
  /** The challenge that is open, and the code that came with its link. */
  readonly challenge: Accessor<OpenChallenge>
  readonly setChallenge: (challenge: OpenChallenge) => void
  /** The area whose text the open challenge needs. */
  readonly challengeArea: Accessor<string | undefined>
  readonly setChallengeArea: (area: string | undefined) => void
  /** The selected picture tab. `undefined` means the main picture. */
  readonly picture: Accessor<PictureKind | 'code' | undefined>
  readonly setPicture: (kind: PictureKind | 'code' | undefined) => void
  readonly theme: Accessor<Theme>
  readonly toggleTheme: () => void
  /** Whether the Lab has room for its form beside its results. */
  readonly isWide: Accessor<boolean>
  readonly isSetupOpen: Accessor<boolean>
  readonly setSetupOpen: (open: boolean) => void
  /** The open instrument. Without one, Analyse is closed. */
  readonly tool: Accessor<Tool | undefined>
  readonly setTool: (tool: Tool | undefined) => void
  readonly spaceTime: Accessor<boolean>
  readonly setSpaceTime: (open: boolean) => void
  /** The range last requested for the timeline, in microseconds. */
  readonly shownTime: Accessor<readonly [from: number, to: number] | undefined>
  readonly showTime: (from: number, to: number) => void
  readonly dialog: Accessor<Dialog | undefined>
  readonly setDialog: (dialog: Dialog | undefined) => void
  /** The filter of the event list. */
  readonly query: Accessor<string>
  readonly setQuery: (query: string) => void
}

export function createView(): View {
  const [theme, toggleTheme] = createTheme()
  const wideWindow = matchMedia('(min-width: 1000px)')
  const [isWide, setWide] = createSignal(wideWindow.matches)
  wideWindow.addEventListener('change', () => setWide(wideWindow.matches))
  const [isSetupOpen, setSetupOpen] = createSignal(false)
  const [tool, setTool] = createSignal<Tool>()
  const [spaceTime, setSpaceTime] = createSetting('space-time', false)
  const [screen, setScreen] = createSignal<ScreenName>(readAddress(location).screen)
  const [shownTime, setShownTime] = createSignal<readonly [from: number, to: number]>()
  const [dialog, setDialog] = createSignal<Dialog>()
  const [query, setQuery] = createSignal('')
  const [picture, setPicture] = createSignal<PictureKind | 'code'>()
  const [home, setHome] = createSignal<HomeSelection>(readAddress(location), {
    equals: (a, b) => a.area === b.area && a.tab === b.tab && a.chapter === b.chapter,
  })
  const [challenge, setChallenge] = createSignal<OpenChallenge>(readAddress(location))
  const [challengeArea, setChallengeArea] = createSignal<string>()
  const [study, setStudy] = createSignal<Study>({ versus: undefined, vary: undefined })
  return {
    study,
    setStudy: (change) => setStudy((before) => ({ ...before, ...change })),
    challenge,
    setChallenge: (next) => setChallenge(next),
    challengeArea,
    setChallengeArea: (next) => setChallengeArea(next),
    home,
    setHome: (next) => setHome(next),
    picture,
    setPicture: (next) => setPicture(next),
    screen,
    setScreen: (next) => setScreen(next),
    theme,
    toggleTheme,
    isWide,
    isSetupOpen,
    setSetupOpen: (next) => setSetupOpen(next),
    tool,
    setTool: (next) => setTool(next),
    spaceTime,
    setSpaceTime,
    shownTime,
    showTime: (from, to) => setShownTime([from, to]),
    dialog,
    setDialog: (next) => setDialog(() => next),
    query,
    setQuery: (next) => setQuery(next),
  }
}
