import { For, type JSX } from 'solid-js'
import type { Language } from '../../session/protocol.ts'
import { chooseLanguage } from '../app/language.ts'
import { useApp } from '../app/context.ts'
import { language, texts } from '../texts.ts'

/** Each language by its own name. */
const names: readonly (readonly [Language, tag: string, name: string])[] = [
  ['en', 'en', 'English'],
  ['zh', 'zh-Hans', '中文'],
]

/** Changes the language of the page. The run stays as it is. */
export function LanguageSwitch(): JSX.Element {
  const { notices } = useApp().model
  const choose = (next: Language): void => {
    chooseLanguage(next).catch(() => notices.show(texts.languages.failed, 'error'))
  }
  return (
    <div class="languages" role="group" aria-label={texts.languages.label}>
      <For each={names}>
        {([next, tag, name]) => (
          <button
            type="button"
            lang={tag}
            aria-pressed={language() === next}
            onClick={() => choose(next)}
          >
            {name}
          </button>
        )}
      </For>
    </div>
  )
}
