import { live } from '../../../texts/live.ts'
import { liveZh } from '../../../texts/zh-live.ts'
import { textsOf } from '../../texts.ts'

export const liveTexts = textsOf(live, liveZh)
