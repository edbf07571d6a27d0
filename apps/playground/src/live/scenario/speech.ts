import type { Fact } from '@lockstep/process'
import { type Lab, type ResolvedScenario, Speaker } from '@lockstep/sim'
import { vocabularyOf } from '@lockstep/sim/internal'
import type { Bilingual } from '../../session/live-plan-protocol.ts'
import type { RunVocabulary } from '../../session/protocol.ts'

const own = {
  en: {
    'by-scenario': '{what}, caused by the scenario',
    'scenario-heal': 'The faults of the scenario end',
    'scenario-skipped': 'A fault of the scenario is skipped: {what}',
    'scenario-played': 'The scenario has played to its end',
  },
  zh: {
    'by-scenario': '{what}（场景中的安排）',
    'scenario-heal': '场景中的故障全部结束',
    'scenario-skipped': '跳过了场景中的一个故障：{what}',
    'scenario-played': '场景已经播放完毕',
  },
}

/** A vocabulary that also has the sentences for what a scenario does to a live cluster. */
export function withScenarioSentences({ names, sentences }: RunVocabulary): RunVocabulary {
  return {
    names,
    sentences: { en: { ...sentences.en, ...own.en }, zh: { ...sentences.zh, ...own.zh } },
  }
}

/** Puts into words what a scenario does, with the names of its participants. */
export class ScenarioSpeech {
  readonly #en: Speaker
  readonly #zh: Speaker

  constructor(lab: Lab, scenario: ResolvedScenario) {
    const vocabulary = withScenarioSentences(vocabularyOf(lab, scenario))
    const { sentences } = vocabulary
    const names = new Map(vocabulary.names)
    this.#en = new Speaker({ sentences: sentences.en, names })
    this.#zh = new Speaker({ language: 'zh', sentences: sentences.zh, names })
  }

  both(fact: Fact): Bilingual {
    return { en: this.#en.say(fact), zh: this.#zh.say(fact) }
  }

  /** A sentence for the event list. */
  note(fact: Fact): { readonly text: string; readonly fact: Fact } {
    return this.#en.stated(fact)
  }
}
