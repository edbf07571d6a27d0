import '../../styles/adjustments.css'
import { Index, type JSX, Show } from 'solid-js'
import type {
  AdjustmentsMessage,
  LiveAdjustment,
  NamedSetting,
} from '../../../session/live-plan-protocol.ts'
import { adjustmentSentence } from '../../../texts/adjustment-sentence.ts'
import { adjustments } from '../../../texts/adjustments.ts'
import { adjustmentsZh } from '../../../texts/zh-adjustments.ts'
import { language, textsOf, translate, translateName } from '../../texts.ts'

const words = textsOf(adjustments, adjustmentsZh)

/** Lists what a live run had to scale, or could not do as its simulation does. The lag stands beside the verdict. */
export function Adjustments(props: { message: AdjustmentsMessage | undefined }): JSX.Element {
  const listed = () => props.message?.adjustments.filter(({ type }) => type !== 'lag')
  return (
    <Show when={(listed()?.length ?? 0) > 0 && props.message}>
      {(message) => (
        <>
          <h3>{words.title}</h3>
          <ul class="live-adjustments" data-testid="adjustments">
            <Index each={listed()}>{(one) => <li>{sentenceOf(one())}</li>}</Index>
            <Show when={message().omitted > 0}>
              <li>{words.omitted(message().omitted)}</li>
            </Show>
          </ul>
        </>
      )}
    </Show>
  )
}

/** The adjustments without which a live run's figures would be misread: its slower clocks, and its changed faults. */
export function FigureAdjustments(props: { message: AdjustmentsMessage | undefined }): JSX.Element {
  const shown = () =>
    props.message?.adjustments.filter(
      ({ type }) => type === 'dilation' || type === 'stepped' || type === 'fault',
    )
  return <Index each={shown()}>{(one) => <p class="meta">{sentenceOf(one())}</p>}</Index>
}

/** Says that the machine was too busy for the run. */
export function Lag(props: { message: AdjustmentsMessage | undefined }): JSX.Element {
  return (
    <Show when={props.message?.adjustments.find(({ type }) => type === 'lag')}>
      {(lag) => <span data-testid="lag"> · {sentenceOf(lag())}</span>}
    </Show>
  )
}

function sentenceOf(one: LiveAdjustment): string {
  const roleName = (role: string): string => translateName('role', role)
  return adjustmentSentence(one, { words, language: language(), settingName: labelOf, roleName })
}

function labelOf({ name, label }: NamedSetting): string {
  return label === undefined ? name : translate(label, `setting.${name}`)
}
