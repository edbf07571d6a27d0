import type { AreaWords } from '@lockstep/sim'
import { type Accessor, createSignal, type Setter } from 'solid-js'
import type { FrameScheduler } from '../playback/frame-scheduler.ts'
import { loadPhrases, setAreaWords } from '../texts.ts'
import { keepEqual } from './keep-equal.ts'

/** The areas' text that the page has loaded. */
export class LoadedWords {
  readonly current: Accessor<AreaWords>
  readonly #setCurrent: Setter<AreaWords>
  readonly #frames: FrameScheduler
  #generation = 0

  constructor(frames: FrameScheduler) {
    this.#frames = frames
    ;[this.current, this.#setCurrent] = createSignal<AreaWords>({ experiments: {} })
  }

  /** Replaces the text by what `fetch` finds, unless a later load has begun. */
  async load(fetch: () => Promise<AreaWords | undefined>): Promise<void> {
    const generation = ++this.#generation
    const words = await fetch()
    if (words !== undefined && generation === this.#generation) this.#set(words)
  }

  addLesson(stored: AreaWords, id: string): void {
    this.#set(withLesson(this.current(), stored, id))
  }

  #set(next: AreaWords): void {
    setAreaWords(next)
    // A failed download leaves these texts English.
    if ((next.phrases ?? []).length > 0) loadPhrases().catch(() => {})
    this.#setCurrent((before) => keepEqual(before, next))
    // A paused run's canvas may have been drawn before its translations came.
    this.#frames.request()
  }
}

/** Merges a stored lesson's text into the loaded text. For other lessons it has only titles. */
function withLesson(known: AreaWords, stored: AreaWords, id: string): AreaWords {
  const own = stored.experiments[id]
  return {
    ...known,
    experiments: { ...stored.experiments, ...known.experiments, ...(own && { [id]: own }) },
    glossary: { ...known.glossary, ...stored.glossary },
    translations: { ...known.translations, ...stored.translations },
    phrases: [...new Map([...(known.phrases ?? []), ...(stored.phrases ?? [])])],
  }
}
