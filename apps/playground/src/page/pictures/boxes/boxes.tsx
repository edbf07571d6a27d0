import { createMemo, Index, type JSX, Show } from 'solid-js'
import { epochVariable } from '../../stage/ink.ts'
import { Participant } from '../participant.tsx'
import type { Shot } from '../shot.ts'
import { BoardRows } from './board-rows.tsx'
import { BoxView } from './box.tsx'
import { type Card, cardsOf } from './cards.ts'

/** What the participants hold. Beside a picture that has the clients and the messages, it is `isBrief`. */
export function Boxes(props: { shot: Shot; isBrief: boolean }): JSX.Element {
  const cards = createMemo(() => cardsOf(props.shot))
  const group = (isClient: boolean): JSX.Element => (
    <div class="cards">
      <Index each={cards().filter((card) => card.isClient === isClient)}>
        {(card) => <CardView card={card()} isBrief={props.isBrief} />}
      </Index>
    </div>
  )
  return (
    <div class="boxes" data-testid="boxes">
      <Show when={!props.isBrief}>{group(true)}</Show>
      {group(false)}
      <Show when={props.shot.run.boards.all.size > 0}>
        <BoardRows run={props.shot.run} />
      </Show>
    </div>
  )
}

function CardView(props: { card: Card; isBrief: boolean }): JSX.Element {
  return (
    <div
      class="holder"
      data-life={props.card.life}
      style={{ '--epoch': epochVariable(props.card.colour) }}
    >
      <Participant standing={props.card} />
      <Index each={props.card.operations}>
        {(one) => <code classList={{ wrong: one().isWrong }}>{one().text}</code>}
      </Index>
      <Index each={props.card.boxes}>{(box) => <BoxView box={box()} />}</Index>
      <Show when={!props.isBrief}>
        <p class="incoming">
          <Index each={props.card.incoming}>
            {(one) => <span style={{ '--epoch': epochVariable(one().colour) }}>{one().text}</span>}
          </Index>
        </p>
      </Show>
    </div>
  )
}
