import { type JSX, Match, Switch } from 'solid-js'
import { useApp } from '../app/context.ts'
import { chapters } from '../app/course.ts'
import { Link } from '../parts/link.tsx'
import { texts } from '../texts.ts'
import { unlockedQuestions } from './question.ts'
import { questions, questionsAmong } from './questions.ts'
import { Quiz } from './quiz.tsx'
import { Sheet } from './sheet.tsx'
import '../styles/review.css'

/** The quiz or the sheet of a chapter. Without a chapter, the quiz of all wrong answers. */
export function Review(): JSX.Element {
  const { view, finished, answered } = useApp()
  const chapter = () => chapters.find(({ id }) => id === view.home().chapter)
  return (
    <>
      <Link to={{ tab: 'course' }} class="to-map">
        ‹ {texts.course.tabs.course}
      </Link>
      <Switch>
        <Match when={view.home().tab === 'sheet' && chapter()} keyed>
          {(shown) => <Sheet chapter={shown} />}
        </Match>
        <Match when={chapter()} keyed>
          {({ id }) => (
            <>
              <h1>{texts.course.quizOf(texts.course.chapters[id])}</h1>
              <Quiz
                questions={unlockedQuestions(questions[id], finished.ids(), answered.wrong.ids())}
                chapter={id}
              />
            </>
          )}
        </Match>
        <Match when={view.home().chapter}>
          {(id) => <p role="alert">{texts.course.unknownChapter(id())}</p>}
        </Match>
        <Match when>
          <h1>{texts.course.review}</h1>
          <Quiz questions={questionsAmong(answered.wrong.ids())} />
        </Match>
      </Switch>
    </>
  )
}
