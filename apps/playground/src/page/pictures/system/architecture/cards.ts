/** Which servers share a card, and in which tier it stands. Neither depends on the moment. */
import type { NodeId } from '@lockstep/process'
import type { GroupOutline, Label, ServerKind, ServerPlace } from '@lockstep/sim'
import type { Run } from '../../../run/run.ts'
import { systemTexts } from '../texts.ts'

/** One server, or several that serve as one. */
export interface Card {
  readonly kind: ServerKind
  readonly members: readonly [NodeId, ...NodeId[]]
  /** Without one, the card has its server's name. */
  readonly title: Label | undefined
  /** What the system uses it for. */
  readonly use: Label | undefined
}

/** More servers of one kind in a tier of callers share a card, because theirs would be too small to read. */
const callersMax = 6

/** The cards of the servers in tiers, from the callers to the stores. */
export function tiersOfCards(run: Run, servers: readonly NodeId[]): readonly (readonly Card[])[] {
  const groups = run.header.system?.groups ?? []
  const declared = new Map(run.header.places ?? placesInGroups(groups))
  const placed = servers.map((id) => ({ id, ...(declared.get(id) ?? placeByShape(run, id)) }))
  const tiers = new Map<number, Map<string, Card>>()
  for (const { id, kind, tier, card } of placed) {
    const group = groups.find(({ members }) => members.includes(id))
    const peers = placed.filter((other) => other.tier === tier && other.kind === kind)
    const isCrowd = tier === 0 && peers.length > callersMax
    const title = card ?? (isCrowd ? (group?.title ?? systemTexts.servers) : undefined)
    const key = title === undefined ? id : JSON.stringify([group?.name, title])
    const cards = tiers.get(tier) ?? new Map<string, Card>()
    const others = cards.get(key)?.members
    cards.set(key, { kind, title, use: group?.note, members: others ? [...others, id] : [id] })
    tiers.set(tier, cards)
  }
  return [...tiers].sort(([a], [b]) => a - b).map(([, cards]) => [...cards.values()])
}

/** Each replica of a service has a card, because it holds something else than its peers. A store has one card. */
function placesInGroups(groups: readonly GroupOutline[]): readonly [NodeId, ServerPlace][] {
  const isCalled = ({ name }: GroupOutline): boolean =>
    groups.some((other) => other.name !== name && other.calls?.includes(name))
  return groups.flatMap((group) => {
    const { members, title, calls = [] } = group
    const store = members.length > 1 ? 'ensemble' : 'database'
    const place: ServerPlace =
      calls.length > 0
        ? { kind: group.kind ?? 'application', tier: isCalled(group) ? 1 : 0 }
        : { kind: group.kind ?? store, tier: 2, card: title }
    return members.map((id): [NodeId, ServerPlace] => [id, place])
  })
}

/** For a lab that places no servers, and for a run that an earlier release has saved. */
function placeByShape(run: Run, id: NodeId): ServerPlace {
  const { shape, log } = run.summaries.all.get(id)?.values[0] ?? {}
  if (log !== undefined) return { kind: 'ensemble', tier: 1 }
  return shape === 'drum' ? { kind: 'database', tier: 1 } : { kind: 'application', tier: 0 }
}
