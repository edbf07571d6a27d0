import type { AreaWords } from '@lockstep/sim'
import { createResource, For, type JSX, Show } from 'solid-js'
import { cardsOf } from '../app/catalogue.ts'
import { useApp } from '../app/context.ts'
import type { Chapter } from '../app/course.ts'
import { partsOf } from '../guide/parts.ts'
import { CodeText } from '../parts/prose.tsx'
import { language, texts } from '../texts.ts'
import { MomentLink } from './moment-link.tsx'
import { questions } from './questions.ts'

/** A chapter on one page: what to remember of each lesson, and the questions with their answers. */
export function Sheet(props: { chapter: Chapter }): JSX.Element {
  const { model } = useApp()
  const [lessons] = createResource(
    () => model.welcome() && { language: language(), cards: cardsOf(model, props.chapter.lessons) },
    async ({ language: spoken, cards }) => {
      const byArea = new Map<string, AreaWords>()
      for (const area of new Set(cards.map((card) => card.area))) {
        const response = await model.request({ type: 'words', language: spoken, area })
        if (response.type === 'words') byArea.set(area, response.words)
      }
      return cards.flatMap(({ id, area }) => byArea.get(area)?.experiments[id] ?? [])
    },
  )
  return (
    <article class="review-sheet">
      <header class="row">
        <h1>{texts.course.sheetOf(texts.course.chapters[props.chapter.id])}</h1>
        <span class="spring" />
        <button type="button" class="button" onClick={() => print()}>
          {texts.course.print}
        </button>
      </header>
      <h2>{texts.lesson.remember}</h2>
      <Show when={lessons.error !== undefined}>
        <p class="problem" role="alert">
          {texts.notDownloaded}
        </p>
      </Show>
      <div class="sheet-columns">
        <For each={lessons.error === undefined ? lessons() : []}>
          {({ title, remember }) => (
            <section>
              <h3>{title}</h3>
              <ul>
                <For each={remember}>{(line) => <Point line={line} />}</For>
              </ul>
            </section>
          )}
        </For>
      </div>
      <h2>{texts.course.questions}</h2>
      <div class="sheet-columns">
        <For each={questions[props.chapter.id]}>
          {(question) => (
            <section>
              <h3>
                <CodeText text={question[language()].ask} />
              </h3>
              <p>
                <span class="right">
                  <CodeText text={question[language()].choices[0]} />
                </span>{' '}
                <CodeText text={question[language()].why} /> <MomentLink question={question} />
              </p>
            </section>
          )}
        </For>
      </div>
    </article>
  )
}

/** A line of a lesson, without the links of its glossary. */
function Point(props: { line: string }): JSX.Element {
  return (
    <li>
      <For each={partsOf(props.line, undefined, undefined)}>
        {({ is, text }) => (
          <Show when={is === 'code'} fallback={text}>
            <code>{text}</code>
          </Show>
        )}
      </For>
    </li>
  )
}
