import { type ChallengeCard, codeLengthMax, starterOf } from '@lockstep/grader/internal'
import { decodeLink } from '@lockstep/sim'
import { type Accessor, createEffect, createMemo, createSignal } from 'solid-js'
import { useApp } from '../app/context.ts'
import { challengeTexts } from '../app/challenge-texts.ts'
import { language } from '../texts.ts'
import { createDraft, type Draft } from './draft.ts'

/** The code in the editor. Shared code and the solution replace the draft only on request. */
export interface Source {
  readonly kind: Accessor<'draft' | 'link' | 'solution'>
  readonly code: Accessor<string>
  readonly draft: Draft
  readonly showSolution: () => void
  readonly showDraft: () => void
}

export function createSource(card: ChallengeCard): Source {
  const { view, model } = useApp()
  const draft = createDraft(card.id)
  const [isSolution, setSolution] = createSignal(false)
  const link = createMemo(() => view.challenge().link)
  const linked = createMemo(() => codeIn(link()))
  createEffect(() => {
    if (link() !== undefined && linked() === undefined)
      model.notices.show(challengeTexts.badLink, 'error')
  })
  const kind = createMemo(() => {
    if (isSolution()) return 'solution'
    return linked() === undefined ? 'draft' : 'link'
  })
  return {
    kind,
    code: () =>
      isSolution()
        ? `${card.solution.trim()}\n`
        : (linked() ?? draft.code() ?? starterOf(card, language())),
    draft,
    showSolution: () => setSolution(true),
    showDraft: () => {
      setSolution(false)
      view.setChallenge({ challenge: card.id, link: undefined })
    },
  }
}

/** The name under which the code is downloaded. */
export function fileNameOf({ id }: ChallengeCard): string {
  return id === 'blank' ? 'my-protocol.ts' : `${id}.ts`
}

function codeIn(link: string | undefined): string | undefined {
  try {
    const data = link === undefined ? undefined : decodeLink(link)
    const code = typeof data === 'object' && data !== null && 'code' in data && data.code
    // Normalize line endings as the editor would.
    return typeof code === 'string' && code.length <= codeLengthMax
      ? code.replaceAll(/\r\n?/g, '\n')
      : undefined
  } catch {
    return undefined
  }
}
