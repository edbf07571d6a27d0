import { afterEach, describe, expect, test } from 'vitest'
import {
  language,
  loadPhrases,
  translate,
  setAreaWords,
  switchLanguage,
  texts,
} from '../../src/page/texts.ts'
import { challengeTexts } from '../../src/page/app/challenge-texts.ts'
import { translateReason } from '../../src/page/translate-run.ts'

describe('the texts of the page', () => {
  afterEach(() => switchLanguage('en'))

  test('repeat neither the label of a verdict nor a full stop', async () => {
    const verdict = { text: 'Unknown: no operation succeeded' }
    expect(translateReason(undefined, verdict)).toBe('No operation succeeded')
    expect(translateReason(undefined, { text: 'Unknown: n1 is down' })).toBe('n1 is down')
    expect(challengeTexts.note('Too deep.', 3)).toBe('Line 3: Too deep.')
    await switchLanguage('zh')
    expect(translateReason(undefined, { text: '无法判定：检查器出错' })).toBe('检查器出错')
    expect(challengeTexts.note('Too deep.', undefined)).toBe('Too deep。')
  })

  test('are in the language that was chosen last, though another one arrives later', async () => {
    expect(texts.top.seed).toBe('Seed')
    await switchLanguage('zh')
    expect([language(), texts.top.seed]).toEqual(['zh', '种子'])
    await Promise.all([switchLanguage('en'), switchLanguage('zh'), switchLanguage('en')])
    expect([language(), texts.top.seed]).toEqual(['en', 'Seed'])
  })

  test('contain what sessions and areas say, and leave the rest in English', async () => {
    setAreaWords({ phrases: [['{node} became leader', '{node} 成为 Leader']] })
    expect(translate('n1 became leader')).toBe('n1 became leader')
    await Promise.all([switchLanguage('zh'), loadPhrases()])
    expect(translate('n1 became leader')).toBe('n1 成为 Leader')
    expect(translate('n1 crashes')).toBe('n1 崩溃')
    expect(translate('n1 dreams')).toBe('n1 dreams')
    setAreaWords({ phrases: [] })
    expect(translate('n1 became leader')).toBe('n1 became leader')
  })
})
