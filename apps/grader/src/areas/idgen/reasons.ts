import type { Bilingual } from '../../card.ts'

/** Explanations of a wrong result, keyed by that result. */
export const whyClock: Readonly<Record<'later' | 'same' | 'earlier', Bilingual>> = {
  later: {
    en: 'The clock has not passed the last tick, so a sequence that starts again at 0 can repeat an id',
    zh: '时钟还没有越过上一个刻度，这时让序列号归零就可能发出重复的 ID',
  },
  same: {
    en: 'The clock shows another tick than the last one, so the id would carry a time that the clock does not show',
    zh: '时钟的刻度与上一个刻度不同，这样生成的 ID 所带的时间就不是时钟显示的时间',
  },
  earlier: {
    en: 'The clock is not behind the last tick, so the generator waits although it could issue an id',
    zh: '时钟并没有落后于上一个刻度，生成器本可以发出 ID，却在等待',
  },
}
