import type { NodeId } from '@lockstep/process'
import type { ChangesByKey } from '../../run/changes.ts'
import type { Run } from '../../run/run.ts'
import { type LinkSpan, linkSpans, type Span, spans } from '../../run/spans.ts'
import { participantName } from '../../translate-run.ts'
import { words } from '../form/words.ts'
import type { TimeRange } from './throughput.ts'

/** The time in which one fault was in force. */
export interface FaultBand extends TimeRange {
  readonly name: string
  /** 0, or higher where bands of a lower level overlap it. */
  readonly level: number
}

/** Drawn faults may be hundreds. The track names the latest ones. */
const bandsMax = 24

/** The faults that began by the present, each until its end or the present. */
export function faultBands(run: Run, present: number): readonly FaultBand[] {
  const ends: number[] = []
  return namedSpans(run)
    .filter(({ from }) => from <= present)
    .sort((a, b) => a.from - b.from)
    .slice(-bandsMax)
    .map(({ from, to, value: name }) => {
      const free = ends.findIndex((end) => end <= from)
      const level = free < 0 ? ends.length : free
      ends[level] = to
      return { from, to: Math.min(to, present), name, level }
    })
}

function namedSpans(run: Run): Span<string>[] {
  const { statuses, stalls, throttles, offsets } = run.states
  const { bands } = words.track
  const name = (id: NodeId): string => participantName(run, id)
  const named = <T>(
    changes: ChangesByKey<string, T>,
    nameOf: (key: string, span: Span<T>, before: T | undefined) => string | false,
  ): Span<string>[] =>
    [...changes.all].flatMap(([key, own]) =>
      spans(run, own).flatMap((span, index) => {
        const value = nameOf(key, span, own.values[index - 1])
        return value === false ? [] : [{ ...span, value }]
      }),
    )
  /** A node that has left the cluster is not down. */
  const isMember = (id: NodeId): boolean => run.isClient(id) || run.nodesAt(run.length).includes(id)
  return [
    ...named(statuses, (id, { value }) => value !== 'up' && isMember(id) && bands[value](name(id))),
    ...named(stalls, (id, { value }) => value > 0 && bands.slowDisk(name(id))),
    ...named(throttles, (id, { value }) => value > 0 && bands.slow(name(id))),
    // A right clock that stays right has got another rate.
    ...named(
      offsets,
      (id, { from, value }, before = 0) =>
        from > 0 && (value !== 0 || before === 0) && bands.clock(name(id)),
    ),
    ...linkSpans(run, ['cut', 'held', 'slow', 'lose']).map((span) => ({
      ...span,
      value: linksName(run, span),
    })),
  ]
}

/** 'n1 isolated', the sides of a partition, or the links. */
function linksName(run: Run, { row, fault, value: links }: LinkSpan): string {
  const { bands } = words.track
  const names = (ids: readonly NodeId[]): string =>
    words.list(ids.map((id) => participantName(run, id)))
  const servers = run.nodesAt(row)
  const [from = '', to = ''] = links[0] ?? []
  if (links.every((link) => link.includes(from) && link.includes(to)))
    return bands[fault](`${names([from])} ${links.length === 1 ? '→' : '↔'} ${names([to])}`)
  if (fault !== 'cut') return bands[fault](bands.links(links.length))
  const isolated = servers.find((id) => links.every((link) => link.includes(id)))
  if (isolated !== undefined) return bands.isolated(names([isolated]))
  const isCut = (one: NodeId, other: NodeId): boolean =>
    links.some((link) => link[0] === one && link[1] === other)
  const sides = servers.map((id) => names(servers.filter((other) => !isCut(id, other))))
  return [...new Set(sides)].join(' | ')
}
