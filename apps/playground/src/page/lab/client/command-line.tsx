import { createEffect, createSignal, type JSX, on } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { focusIds } from '../../app/focus.ts'
import { texts } from '../../texts.ts'

/** The input for operations. Up and Down recall earlier lines. */
export function CommandLine(props: {
  /** Resolves with whether the line was accepted. */
  submit: (line: string) => Promise<boolean>
  example: string | undefined
  isWrong: boolean
}): JSX.Element {
  const { model } = useApp()
  const [line, setLine] = createSignal('')
  const [entered, setEntered] = createSignal<readonly string[]>([])
  let back = 0
  createEffect(on(model.experiment, () => setLine(''), { defer: true }))
  const idle = (): boolean => model.run() === undefined
  const submit = async (text: string): Promise<void> => {
    // The user may type the next line before this one is accepted.
    back = 0
    setLine('')
    if (await props.submit(text)) setEntered((lines) => [...lines, text])
    else setLine((typed) => typed || text)
  }
  const recall = (by: number): void => {
    back = Math.max(0, Math.min(entered().length, back + by))
    setLine(back === 0 ? '' : (entered().at(-back) ?? ''))
  }
  const onKeyDown = (event: KeyboardEvent & { currentTarget: HTMLInputElement }): void => {
    if (event.key === 'Escape') event.currentTarget.blur()
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
    event.preventDefault()
    recall(event.key === 'ArrowUp' ? 1 : -1)
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        void submit(line())
      }}
    >
      <input
        id={focusIds.console}
        data-testid="console-input"
        type="text"
        autocomplete="off"
        autocapitalize="off"
        enterkeyhint="send"
        spellcheck={false}
        aria-label={texts.console.input}
        aria-invalid={props.isWrong}
        placeholder={props.example}
        disabled={idle()}
        value={line()}
        onInput={(event) => setLine(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </form>
  )
}
