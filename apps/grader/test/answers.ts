import { protocolAnswers } from './protocol-answers.ts'
import { ruleAnswers } from './rule-answers.ts'

const wrong = ([code = '', result = '']: readonly string[]) => ({ code, result })

/** The answers that the tests and the bench try on each challenge. */
export const answers = Object.entries({ ...ruleAnswers, ...protocolAnswers }).map(
  ([id, { unusual, tempting, trivial, others }]) => ({
    id,
    unusual,
    tempting: wrong(tempting),
    trivial: wrong(trivial),
    others: others.map(wrong),
  }),
)
