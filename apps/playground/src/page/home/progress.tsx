import type { JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import { coreLessons } from '../app/course.ts'
import { progressBytesMax, progressText, readProgress } from '../app/progress-file.ts'
import { readFile } from '../app/read-file.ts'
import { saveFile } from '../app/save-file.ts'
import { applyChange, changeByImport } from '../review/answers.ts'
import { texts } from '../texts.ts'

/** Beside the course: the reader's progress, which can be saved as a file. */
export function Progress(): JSX.Element {
  const { model, finished, answered } = useApp()
  const { right, wrong } = answered
  let picker!: HTMLInputElement
  const save = (): void => {
    const progress = {
      finished: [...finished.ids()],
      right: [...right.ids()],
      wrong: [...wrong.ids()],
    }
    saveFile('lockstep-progress.json', progressText(progress), 'application/json')
  }
  const load = async (file: File): Promise<void> => {
    const text = file.size > progressBytesMax ? '' : await readFile(file, model.notices)
    if (text === undefined) return
    const progress = readProgress(text)
    if (progress === undefined)
      return model.notices.show(texts.course.notProgress(file.name), 'error')
    const count = (): number => finished.ids().size + right.ids().size + wrong.ids().size
    const before = count()
    finished.add(...progress.finished)
    applyChange(answered, changeByImport({ right: right.ids(), wrong: wrong.ids() }, progress))
    model.notices.show(count() > before ? texts.course.imported : texts.course.nothingNew)
  }
  const done = (): number => coreLessons.filter((id) => finished.ids().has(id)).length
  return (
    <div class="progress">
      <section>
        <h2>{texts.home.progress(done(), coreLessons.length)}</h2>
        <p>{texts.course.stored}</p>
        <div class="row">
          <button type="button" class="button" onClick={save}>
            {texts.course.export}
          </button>
          <button type="button" class="button" onClick={() => picker.click()}>
            {texts.course.import}
          </button>
        </div>
        <input
          type="file"
          accept=".json,application/json"
          hidden
          ref={(element) => {
            picker = element
          }}
          onChange={() => {
            const file = picker.files?.[0]
            picker.value = ''
            if (file !== undefined) void load(file)
          }}
        />
      </section>
    </div>
  )
}
