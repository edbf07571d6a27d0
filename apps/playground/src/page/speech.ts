import type { Fact } from '@lockstep/process'
import { Speaker } from '@lockstep/sim'
import type { Opening, Run } from './run/run.ts'
import { language, say } from './texts.ts'

const speakers = new WeakMap<Opening, Readonly<Record<'en' | 'zh', Speaker>>>()

/** Puts the facts and participants of a run into the language of the page. The result depends on the language. */
export function speakerOf({ opening }: Run): Speaker {
  const known = speakers.get(opening) ?? { en: speak(opening, 'en'), zh: speak(opening, 'zh') }
  speakers.set(opening, known)
  return known[language()]
}

/** A verdict or an event in the language of the page: from its fact, or else by a translation of its text. */
export function sayIn(
  run: Run | undefined,
  { text, fact }: { readonly text: string; readonly fact?: Fact | undefined },
): string {
  return run === undefined || fact === undefined ? say(text) : speakerOf(run).say(fact)
}

function speak({ speech }: Opening, spoken: 'en' | 'zh'): Speaker {
  const names = new Map(speech?.names)
  return new Speaker({ language: spoken, sentences: speech?.sentences[spoken] ?? {}, names })
}
