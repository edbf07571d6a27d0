import { challenge } from '../../texts/challenge.ts'
import { challengeZh } from '../../texts/zh-challenge.ts'
import { textsOf } from '../texts.ts'

export const challengeTexts: typeof challenge = textsOf(challenge, challengeZh)
