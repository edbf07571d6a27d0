/** Who gets a card, in which tier, and what it holds. */
import type { NodeId } from '@lockstep/process'
import type { GroupOutline } from '@lockstep/sim'
import type { Run } from '../../../run/run.ts'
import { texts } from '../../../texts.ts'
import { speakerOf } from '../../../translate-run.ts'
import { cardsOf } from '../../boxes/cards.ts'
import { type ShownBox, shownBox } from '../../boxes/shown-box.ts'
import { type ParticipantInfo, participantInfoOf } from '../../participant-info.ts'
import { isDrawn, type PictureInput, type PictureSetup } from '../../picture-input.ts'
import { isEnsemble } from '../parts.ts'

/** A participant, or an ensemble of a composed lab, whose members share a card. */
export interface Party {
  readonly name: string
  readonly members: readonly NodeId[]
  readonly ensemble?: GroupOutline
}

/** The parties of the cast in tiers: clients, services, stores, and the stores that only other stores talk to. */
export function tiersOf({
  run,
  cast,
}: Pick<PictureSetup, 'run' | 'cast'>): readonly (readonly Party[])[] {
  const groups = run.header.system?.groups ?? []
  const isStore = (id: NodeId): boolean => storesData(run, id)
  const peersOf = (id: NodeId): readonly NodeId[] =>
    cast.filter((peer) =>
      run.flights.all.some((one) => one.from === peer && one.to === id && isDrawn(one, cast)),
    )
  const tierOf = ({ members }: Party): number => {
    if (members.some((id) => run.isClient(id))) return 0
    if (!members.some(isStore)) return 1
    const peers = members.flatMap(peersOf)
    return peers.length > 0 && peers.every(isStore) && groups.length === 0 ? 3 : 2
  }
  const parties = new Map(cast.map((id) => partyOf(run, id)).map((one) => [one.name, one]))
  const placed = Array.from(parties.values(), (party) => ({ party, tier: tierOf(party) }))
  return [0, 1, 2, 3]
    .map((tier) => placed.flatMap((one) => (one.tier === tier ? [one.party] : [])))
    .filter(({ length }) => length > 0)
}

/** Without the parties that a lesson has not named yet. */
export function introducedTiers(
  { introduced }: PictureSetup,
  tiers: readonly (readonly Party[])[],
): readonly (readonly Party[])[] {
  const isIntroduced = ({ members }: Party): boolean =>
    introduced === undefined || members.some((id) => introduced.includes(id))
  return tiers.map((parties) => parties.filter(isIntroduced)).filter(({ length }) => length > 0)
}

function storesData(run: Run, id: NodeId): boolean {
  const group = run.header.system?.groups.find(({ members }) => members.includes(id))
  if (group !== undefined) return (group.calls ?? []).length === 0
  const { shape, log } = run.summaries.all.get(id)?.values[0] ?? {}
  return shape === 'drum' || shape === 'square' || log !== undefined
}

function partyOf(run: Run, id: NodeId): Party {
  const ensemble = run.header.system?.groups.find(
    (group) => group.members.includes(id) && isEnsemble(run, group),
  )
  return ensemble === undefined
    ? { name: id, members: [id] }
    : { name: ensemble.name, members: ensemble.members, ensemble }
}

/** The colour of a caller, and of its arrows. A store is grey. */
export function colourOf({ run, moment }: PictureInput, id: NodeId): number {
  return storesData(run, id) ? 0 : run.colourOf(id, moment.row)
}

/** A party's card. Its only notes are what is wrong with it, or else the title of its only box. */
export function contentsOf(
  input: PictureInput,
  { members }: Party,
): ParticipantInfo & { readonly boxes: readonly ShownBox[] } {
  const { run, moment } = input
  // An ensemble holds what its first running member does.
  const id = members.find((one) => run.statusAt(one, moment.row) !== 'down') ?? members[0] ?? ''
  const info = participantInfoOf(input, id)
  const { down, paused, cutOff } = texts.pictures
  const faults = info.notes.filter((note) => [down, paused, cutOff].includes(note))
  const isReplicated = members.length > 1 && run.summaries.after(id, moment.row)?.log !== undefined
  const boxes = isReplicated ? [] : heldBy(input, id)
  const isNew = (title: string): boolean => !info.name.toLowerCase().includes(title.toLowerCase())
  const [only] = boxes.length === 1 && faults.length === 0 ? boxes : []
  return {
    ...info,
    colour: colourOf(input, id),
    notes: only?.note === '' ? [only.title].filter(isNew) : faults,
    boxes: only?.note === '' ? [{ ...only, title: '' }] : boxes,
  }
}

/** What a participant holds: its state machine, or else its boxes, or else what its lane would show. */
function heldBy(input: PictureInput, id: NodeId): readonly ShownBox[] {
  const { run, moment } = input
  const { machine, boxes, spans = [] } = run.portraits.after(id, moment.row) ?? {}
  if (boxes !== undefined && machine === undefined)
    return (
      cardsOf(input)
        .find((card) => card.id === id)
        ?.boxes.filter(({ rows }) => rows.length > 0) ?? []
    )
  const rows =
    machine === undefined
      ? spans.map((span) => ({ ...span, name: span.label }))
      : [{ name: machine }]
  const isEmpty = rows.length === 0 || run.statusAt(id, moment.row) === 'down'
  return isEmpty ? [] : [shownBox(speakerOf(run), { title: '', rows })]
}
