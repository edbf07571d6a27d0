import { system } from '../../../texts/system.ts'
import { systemZh } from '../../../texts/zh-system.ts'
import { textsOf } from '../../texts.ts'

export const systemTexts: typeof system = textsOf(system, systemZh)
