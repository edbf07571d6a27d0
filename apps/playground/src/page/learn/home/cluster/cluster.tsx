import type { NodeId } from '@lockstep/process'
import type { Shape } from '@lockstep/sim'
import { createMemo, createSignal, type JSX, onCleanup, onMount, Show } from 'solid-js'
import { IconButton } from '../../../parts/icon-button.tsx'
import { Pause, Play } from '../../../parts/icons.tsx'
import { layOut } from '../../../stage/layout.ts'
import type { ShownLink } from '../../../stage/links.ts'
import type { RingParticipant } from '../../../stage/ring-node.tsx'
import { Ring } from '../../../stage/ring.tsx'
import { createSize, unmeasured } from '../../../parts/size.ts'
import { texts } from '../../../texts.ts'
import { homeTexts } from '../../../app/home-texts.ts'
import { type Frame, members, type NodeFrame, type Story } from './frame.ts'
import { createClusterPlayer } from './player.ts'

const shapes: Readonly<Record<NodeFrame['role'], Shape>> = {
  leader: 'double-ring',
  follower: 'circle',
  candidate: 'dotted',
  down: 'circle',
}

/** A running Raft cluster, in which a click crashes a node. It starts once the page `isIdle`, or at the first click. */
export function Cluster(props: { isIdle: boolean }): JSX.Element {
  const [isInView, setInView] = createSignal(false)
  const [isPaused, setPaused] = createSignal(false)
  const [wasClicked, setClicked] = createSignal(false)
  const { frame, hasFailed, crash } = createClusterPlayer(
    () => (props.isIdle || wasClicked()) && isInView() && !isPaused(),
  )
  const onCrash = (id: NodeId): void => {
    crash(id)
    setClicked(true)
    setPaused(false)
  }
  const [size, watch] = createSize(unmeasured)
  const layout = createMemo(() => layOut(size(), { nodes: members, clients: [] }, false))
  const participants = createMemo(
    () => new Map(members.map((id) => [id, participantOf(id, frame()?.nodes.get(id))])),
  )
  let ring!: HTMLDivElement
  onMount(() => {
    const observer = new IntersectionObserver((seen) => setInView(!!seen.at(-1)?.isIntersecting))
    observer.observe(ring)
    watch(ring)
    onCleanup(() => observer.disconnect())
  })
  return (
    <div class="hero-cluster" role="group" aria-label={homeTexts.cluster} data-testid="hero">
      <div
        class="hero-ring"
        ref={(element) => {
          ring = element
        }}
      >
        <Show when={size().width > 0}>
          <Ring
            layout={layout()}
            width={size().width}
            participants={participants()}
            links={linksIn(frame())}
            messages={frame()?.flights ?? []}
            press={onCrash}
          />
        </Show>
        <IconButton
          label={isPaused() ? texts.play.play : texts.play.pause}
          onClick={() => setPaused(!isPaused())}
        >
          <Show when={isPaused()} fallback={<Pause size={16} />}>
            <Play size={16} />
          </Show>
        </IconButton>
      </div>
      {/* A screen reader hears only of what its user has caused. */}
      <p aria-live={wasClicked() ? 'polite' : 'off'} data-testid="hero-story">
        {hasFailed() ? texts.notDownloaded : sentenceOf(frame()?.story ?? { is: 'starting' })}
      </p>
    </div>
  )
}

function participantOf(id: NodeId, node: NodeFrame | undefined): RingParticipant {
  const { role = 'down', term = 0 } = node ?? {}
  const note = node === undefined ? '' : homeTexts.term(term)
  return {
    id,
    name: id,
    role: role === 'down' ? '' : homeTexts.roles[role],
    note,
    status: node?.role === 'down' ? 'down' : 'up',
    summary: node && { shape: shapes[role], role, epoch: term, note },
    unsynced: 0,
    clockOffset: 0,
  }
}

/** Leaders and candidates talk to all who run. */
function linksIn(frame: Frame | undefined): readonly ShownLink[] {
  const up = [...(frame?.nodes ?? [])].filter(([, { role }]) => role !== 'down')
  const callers = up.filter(([, { role }]) => role !== 'follower')
  return callers.flatMap(([from]) => up.map(([to]) => ({ from, to })))
}

function sentenceOf(story: Story): string {
  const { stories } = homeTexts
  if (story.is === 'starting') return stories.starting
  if (story.is === 'steady') return stories.steady(story.leader, story.term)
  if (story.is === 'no-majority') return stories.noMajority(story.up, story.all)
  if (story.is === 'leaderless') return stories.leaderless(story.crashed)
  const { crashed, leader, electedAfterMs, writes } = story
  return electedAfterMs === undefined
    ? stories.stillLeads(crashed, leader, writes)
    : stories.elected(crashed, leader, electedAfterMs, writes)
}
