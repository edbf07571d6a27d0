import { sites } from '../../../texts/sites.ts'
import { sitesZh } from '../../../texts/zh-sites.ts'
import { language } from '../../texts.ts'

/** The strings of sites in the current language. They load with this folder, outside a lesson's first load. */
export function siteTexts(): typeof sites {
  return language() === 'zh' ? sitesZh : sites
}
