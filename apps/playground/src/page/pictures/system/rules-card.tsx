import { Index, type JSX, Show } from 'solid-js'
import { Dynamic } from 'solid-js/web'
import { Check, CircleDashed, CircleQuestionMark, Dot, X } from '../../parts/icons.tsx'
import type { Rule } from './rules.ts'
import { systemTexts } from './texts.ts'

const icons = {
  holds: Check,
  provisional: CircleDashed,
  violated: X,
  unknown: CircleQuestionMark,
  pending: Dot,
  unchecked: Dot,
}

/** The lab's checkers with their verdicts. */
export function RulesCard(props: { rules: readonly Rule[] }): JSX.Element {
  return (
    <div class="system-card" role="group" aria-label={systemTexts.rules} data-testid="system-rules">
      <p class="system-rules-head">
        <strong>{systemTexts.rules}</strong>
        <Show when={props.rules.some(({ standing }) => standing === 'pending')}>
          <span class="meta">{systemTexts.checkedLater}</span>
        </Show>
      </p>
      <ul class="system-rules">
        <Index each={props.rules}>
          {(rule) => (
            <li class="system-rule" data-standing={rule().standing}>
              <Dynamic
                component={icons[rule().standing]}
                size={16}
                role="img"
                aria-label={systemTexts.standing[rule().standing]}
              />
              <p>
                <span>{rule().name}</span>
                <Show when={rule().standing !== 'pending'}>
                  <small title={rule().text}>{rule().text}</small>
                </Show>
              </p>
            </li>
          )}
        </Index>
      </ul>
    </div>
  )
}
