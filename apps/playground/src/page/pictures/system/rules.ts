import type { Stage } from '../../../session/live-verdict-protocol.ts'
import type { Harm, RuleVerdict } from '../../../session/system.ts'
import { findingsOf } from '../../run/findings.ts'
import { translateName } from '../../texts.ts'
import { translateFact } from '../../translate-run.ts'
import type { PictureInput } from '../picture-input.ts'
import { systemTexts } from './texts.ts'

/** A checker, and what it is known to say at a moment. */
export interface Rule {
  readonly name: string
  readonly standing: keyof typeof systemTexts.standing
  readonly text: string
}

/**
 * A violation shows from its moment or its `harm` on, and any other verdict at the end of the run. A live cluster has no end,
 * and shows its last check, which is provisional before the stage `final`. `verdicts` is `undefined` until the run is judged.
 */
export function rulesAt(
  { run, moment }: PictureInput,
  verdicts: readonly RuleVerdict[] | undefined,
  stage?: Stage,
  harm?: Harm,
): readonly Rule[] {
  const isOver = run.header.world === 'live' || (verdicts && moment.row >= run.length - 1)
  const isProvisional = run.header.world === 'live' && stage !== 'final'
  return (run.header.system?.rules ?? []).map((rule): Rule => {
    const name = translateName('checker', rule)
    const verdict = verdicts?.find((one) => one.rule === rule)
    const [finding] = findingsOf(run, verdict === undefined ? [] : [verdict])
    const isHarmed = harm?.rule === rule && harm.row <= moment.row
    const isKnown = finding === undefined ? isOver : isHarmed || finding.row <= moment.row
    if (verdict !== undefined && isKnown) {
      const text = translateFact(run, verdict)
      return verdict.is === 'holds' && isProvisional
        ? { name, standing: 'provisional', text: systemTexts.soFar(text) }
        : { name, standing: verdict.is, text }
    }
    const standing = isKnown && !isProvisional ? 'unchecked' : 'pending'
    return { name, standing, text: systemTexts.standing[standing] }
  })
}
