import type { Fact } from '@lockstep/process'
import { type Label, Speaker, type Summary } from '@lockstep/sim'
import type { Opening, Run } from './run/run.ts'
import { language, say, sayName, translations } from './texts.ts'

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
  if (fact === undefined) return say(text)
  const sentences = run?.opening.speech?.sentences[language()] ?? translations()
  // A lab may have replaced the text of a checker's verdict, or translate it with its phrasebook.
  const isUsable =
    fact.say.includes('.') && 'text' in fact
      ? fact['text'] === text && fact.say in sentences
      : run !== undefined
  if (!isUsable) return say(text)
  return (
    run === undefined ? new Speaker({ language: language(), sentences }) : speakerOf(run)
  ).say(fact)
}

/** A text of a lab's views in the language of the page, from its label if it has one. */
export function sayLabel(run: Run | undefined, text: string, label: Label | undefined): string {
  return run === undefined || label === undefined || language() === 'en'
    ? say(text)
    : speakerOf(run).say(label)
}

/** An epoch with the lab's word for it: 'term 3'. */
export function sayEpoch(word: string, epoch: number): string {
  return `epoch.${word}` in translations()
    ? `${sayName('epoch', word)} ${epoch}`
    : say(`${word} ${epoch}`)
}

/** The role and the note of a node in the language of the page. */
export function saySummary(run: Run, summary: Summary | undefined): { role: string; note: string } {
  const { role = '', roleFact, note = '', noteFact, epoch = 0 } = summary ?? {}
  const word = run.opening.epoch
  return {
    role: roleFact === undefined ? sayName('role', role) : sayLabel(run, role, roleFact),
    note: note === `${word} ${epoch}` ? sayEpoch(word, epoch) : sayLabel(run, note, noteFact),
  }
}

function speak({ speech }: Opening, spoken: 'en' | 'zh'): Speaker {
  const names = new Map(speech?.names)
  return new Speaker({ language: spoken, sentences: speech?.sentences[spoken] ?? {}, names })
}
