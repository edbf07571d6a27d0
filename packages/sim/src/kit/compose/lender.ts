import type { Fact, Process } from '@lockstep/process'
import type { Lab } from '../../lab/lab.ts'
import type { Summary, Views } from '../../lab/views.ts'
import type { Sentences } from '../../lab/words.ts'

/** What `composeLab` uses of a lab that lends its servers. Every `Lab` has it. */
export type SourceLab = Pick<Lab, 'name' | 'words' | 'shapes'> & {
  readonly views: Omit<Views<never, never>, 'console'>
}

/** The key by which the view of a lent server names its lab. */
const lenderKey = 'lentBy'

/** The name of the lab that lent the server with this view, if one did. */
export function lenderNameIn(view: unknown): unknown {
  return typeof view === 'object' && view !== null && lenderKey in view
    ? view[lenderKey]
    : undefined
}

/** A lab that lends servers. Its codes get its name as a prefix, `raft:heartbeat`, so no two labs' codes clash. */
export class Lender {
  readonly lab: SourceLab
  readonly views: SourceLab['views']
  readonly #codes: ReadonlySet<string>

  constructor(lab: SourceLab) {
    this.lab = lab
    this.views = lab.views
    this.#codes = new Set(Object.keys(this.#ownSentences('en')))
  }

  /** Makes a process's views name this lab. It stays the same object, because invariants check its class. */
  lend(process: Process): Process {
    const view = process.view.bind(process)
    return Object.assign(process, {
      view: () => ({ ...(view() as object), [lenderKey]: this.lab.name }),
    })
  }

  /** The lab's sentences under their prefixed codes. Missing Chinese falls back to English. */
  sentences(language: 'en' | 'zh'): Sentences {
    const sentences = { ...this.#ownSentences('en'), ...this.#ownSentences(language) }
    return Object.fromEntries(
      [...this.#codes].map((code) => [this.#prefixed(code), sentences[code] ?? '']),
    )
  }

  /** A copy of plain data in which the lab's own facts, at any depth, have their prefixed codes. */
  qualified<Data>(data: Data): Data {
    if (typeof data !== 'object' || data === null) return data
    if (Array.isArray(data)) return data.map((item: unknown) => this.qualified(item)) as Data
    const copy: Record<string, unknown> = {}
    for (const [key, value] of Object.entries(data)) {
      const isCode = key === 'say' && typeof value === 'string' && this.#codes.has(value)
      copy[key] = isCode ? this.#prefixed(value) : this.qualified(value)
    }
    return copy as Data
  }

  /** A server's summary, with its role and its epoch in the words of this lab. */
  summary(view: unknown): Summary {
    const summary = this.views.summary(view)
    const { role, epoch, note } = summary
    const roleFact: Fact = { say: `role.${role}` }
    return this.qualified({
      ...(this.#codes.has(roleFact.say) && { roleFact }),
      ...summary,
      ...(note === undefined && {
        note: `${this.views.legend.epoch} ${epoch}`,
        noteFact: { say: 'epoch.numbered', epoch },
      }),
    })
  }

  #prefixed(code: string): string {
    return `${this.lab.name}:${code}`
  }

  /** Roles and the epoch's word become sentences, because a page has one translation for each id. */
  #ownSentences(language: 'en' | 'zh'): Sentences {
    const { words, views } = this.lab
    const translations = words.zh?.translations ?? {}
    const wordFor = (id: string): string =>
      (language === 'zh' ? translations[id] : undefined) ?? id.slice(id.indexOf('.') + 1)
    const roles = Object.keys(translations).filter((id) => id.startsWith('role.'))
    return {
      ...Object.fromEntries(roles.map((id) => [id, wordFor(id)])),
      'epoch.numbered': `${wordFor(`epoch.${views.legend.epoch}`)} {epoch}`,
      ...words[language]?.sentences,
    }
  }
}
