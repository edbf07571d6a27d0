import { Index, type JSX, Show } from 'solid-js'
import type { OperationCard } from '../../../session/protocol.ts'
import { IconButton } from '../../parts/icon-button.tsx'
import { ChevronLeft, ChevronRight } from '../../parts/icons.tsx'
import { Link } from '../../parts/link.tsx'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { texts } from '../../texts.ts'
import { translateLabel } from '../../translate-run.ts'
import type { PictureInput } from '../picture-input.ts'
import { systemTexts } from './texts.ts'
import { type Bar, evidenceOf, slowestOf, type Waterfall } from './waterfall.ts'

interface Props {
  input: PictureInput
  requests: readonly OperationCard[]
  waterfall: Waterfall | undefined
  /** Whether the user has chosen the request. */
  isPinned: boolean
  /** `undefined` follows the latest one again. */
  follow: (operation: OperationCard | undefined) => void
}

const evidenceMax = 6

/** The time that each part of one request took, and the buttons that choose another request. */
export function RequestCard(props: Props): JSX.Element {
  const colourOf = ({ group }: Bar): number =>
    1 + (props.input.run.header.system?.groups ?? []).findIndex(({ name }) => name === group)
  return (
    <div class="system-card" role="group" aria-label={systemTexts.request} data-testid="waterfall">
      <Show
        when={props.waterfall}
        fallback={
          <>
            <strong>{systemTexts.request}</strong>
            <p class="meta">{systemTexts.noRequest}</p>
          </>
        }
      >
        {(shown) => (
          <>
            <Choice {...props} />
            <p class="system-request" classList={{ wrong: shown().operation.isWrong }}>
              <strong>{shown().operation.text}</strong>
              <time>{wholeMs(shown().took)}</time>
            </p>
            <p class="meta">
              {shown().client}
              {shown().hasEnded ? '' : ` · ${systemTexts.running}`}
            </p>
            <ol class="waterfall">
              <Index each={shown().bars}>
                {(bar, i) => <BarRow bar={bar()} number={i + 1} colour={colourOf(bar())} />}
              </Index>
            </ol>
            <Show when={shown().bars.length === 0 && props.input.run.trace.requestSpans.length > 0}>
              <p class="meta">{systemTexts.noSpans}</p>
            </Show>
            <Evidence {...props} />
          </>
        )}
      </Show>
    </div>
  )
}

function BarRow(props: { bar: Bar; number: number; colour: number }): JSX.Element {
  return (
    <li classList={{ failed: props.bar.isFailed, open: props.bar.isOpen }}>
      <span class="span-number">{props.number}</span>
      <span class="span-name">
        <Show when={props.bar.lesson} fallback={props.bar.name}>
          {(experiment) => (
            <Link
              to={{ screen: 'lesson', experiment: experiment() }}
              title={systemTexts.lessonOn(props.bar.name)}
            >
              {props.bar.name}
            </Link>
          )}
        </Show>
        <Show when={props.bar.isFailed}>
          <small> {texts.pictures.failed}</small>
        </Show>
        <Show when={props.bar.isOpen}>
          <small> {systemTexts.unfinished}</small>
        </Show>
      </span>
      <span
        class="span-bar"
        style={{
          '--from': props.bar.from,
          '--to': props.bar.to,
          '--epoch': epochVariable(props.colour),
        }}
      />
      <time>{wholeMs(props.bar.took)}</time>
    </li>
  )
}

/** Above the bars, so that the buttons stay in place when the number of bars changes. */
function Choice(props: Props): JSX.Element {
  const beside = (by: number): OperationCard | undefined =>
    props.requests[props.requests.findIndex(({ id }) => id === props.waterfall?.operation.id) + by]
  return (
    <div class="system-choice">
      <strong>{systemTexts.request}</strong>
      <button type="button" aria-pressed={!props.isPinned} onClick={() => props.follow(undefined)}>
        {systemTexts.latest}
      </button>
      <button type="button" onClick={() => props.follow(slowestOf(props.input, props.requests))}>
        {systemTexts.slowest}
      </button>
      <IconButton
        label={systemTexts.previous}
        disabled={beside(-1) === undefined}
        onClick={() => props.follow(beside(-1))}
      >
        <ChevronLeft size={16} />
      </IconButton>
      <IconButton
        label={systemTexts.next}
        disabled={beside(1) === undefined}
        onClick={() => props.follow(beside(1))}
      >
        <ChevronRight size={16} />
      </IconButton>
    </div>
  )
}

function Evidence(props: Props): JSX.Element {
  const named = (): readonly OperationCard[] =>
    evidenceOf(props.input, props.requests).slice(-evidenceMax)
  return (
    <Show when={named().length > 0}>
      <div class="system-evidence" role="group" aria-label={systemTexts.evidence}>
        <span class="meta">{systemTexts.evidence}</span>
        <Index each={named()}>
          {(one) => (
            <button
              type="button"
              aria-pressed={one().id === props.waterfall?.operation.id}
              onClick={() => props.follow(one())}
            >
              {translateLabel(props.input.run, one().asked, one().askedLabel)}
            </button>
          )}
        </Index>
      </div>
    </Show>
  )
}

function wholeMs(us: number): string {
  return texts.pictures.ms(Math.round(us / 1000) * 1000)
}
