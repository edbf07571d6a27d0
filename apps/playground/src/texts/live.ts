import type { LinkRight, Right } from '../session/live-protocol.ts'

function minutes(ms: number): string {
  const count = Math.max(1, Math.round(ms / 60_000))
  return ms < 60_000
    ? `${Math.ceil(ms / 1000)} s`
    : `${count} ${count === 1 ? 'minute' : 'minutes'}`
}

/** The UI strings for live runs and their visitors. */
export const live = {
  title: 'Live run',
  viewers: (count: number) => `${count} ${count === 1 ? 'viewer' : 'viewers'}`,
  rights: {
    own: 'You are the host.',
    act: 'You can inject faults, and send operations as a client.',
    watch: 'You are watching. This link cannot change the run.',
  } as Readonly<Record<Right, string>>,
  lingers: (ms: number) => `The run ends ${minutes(ms)} after its last viewer has left.`,
  moment: (us: number) => `${(us / 1e6).toFixed(1)} s`,
  since: (at: string) => `This page holds the events from ${at} on.`,
  starting: (names: readonly string[]) => `Starting OS processes. Waiting for ${names.join(', ')}…`,
  source: {
    title: 'What runs',
    change: 'To change it, switch to “Simulated”.',
  },
  end: 'End the run',
  confirmEnd: (count: number) => `End it for all ${count} viewers`,
  name: 'Your name',
  rename: 'Set',
  known: (name: string) => `The others see you as ${name}.`,
  share: 'Links for others',
  links: { watch: 'To watch', act: 'To act' } as Readonly<Record<LinkRight, string>>,
  issue: 'Make a link',
  withdraw: 'Withdraw',
  copy: 'Copy the link',
  copied: 'Copied the link.',
  copyFailed: 'The browser refused to copy. The link is selected: copy it yourself.',
  localOnly:
    'These links work only on this machine. For a class, start the server with “lockstep play --host 0.0.0.0”.',
  behindProxy: (host: string) =>
    `These links work only on this machine. For links that others can use, open the page at ${host}, with the same #secret=….`,
  actions: 'Who did what',
  noActions: 'Nobody has acted yet.',
  earlier: 'Show earlier ones',
  showMoment: 'Pause at this moment',
  runs: {
    title: 'Live runs',
    age: (ms: number) => `started ${minutes(ms)} ago`,
    endsIn: (ms: number) => `nobody is watching; it ends in ${minutes(ms)}`,
  },
}
