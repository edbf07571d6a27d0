import { sites } from '../../../texts/sites.ts'
import { sitesZh } from '../../../texts/zh-sites.ts'
import { textsOf } from '../../texts.ts'

export const siteTexts: typeof sites = textsOf(sites, sitesZh)
