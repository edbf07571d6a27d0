import type { JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import { PageButtons } from '../parts/page-buttons.tsx'
import { texts } from '../texts.ts'
import { LanguageSwitch } from './language-switch.tsx'
import { ShareMenu } from './share-menu.tsx'

/** The controls that end the top bar of a lesson and of an experiment. */
export function BarActions(): JSX.Element {
  const { view } = useApp()
  return (
    <>
      <button
        type="button"
        class="button"
        data-testid="to-workbench"
        title={texts.lesson.workbenchHint}
        onClick={() => view.setScreen('workbench')}
      >
        {texts.lesson.workbench}
      </button>
      <LanguageSwitch />
      <div class="row tight">
        <ShareMenu />
        <PageButtons />
      </div>
    </>
  )
}
