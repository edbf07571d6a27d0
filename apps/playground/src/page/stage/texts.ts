import { stage } from '../../texts/stage.ts'
import { stageZh } from '../../texts/zh-stage.ts'
import { textsOf } from '../texts.ts'

export const stageTexts: typeof stage = textsOf(stage, stageZh)
