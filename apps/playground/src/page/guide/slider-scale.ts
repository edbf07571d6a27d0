/**
 * Maps run time to a slider position from 0 to 1. Guide steps are evenly spaced regardless of their times, so
 * close steps stay distinguishable.
 */
export interface SliderScale {
  readonly fractionOf: (at: number) => number
  readonly timeAt: (fraction: number) => number
}

/** `moments` are times in any order; all times are in microseconds. */
export function sliderScaleOf(moments: readonly number[], end: number): SliderScale {
  const inner = moments.filter((at) => at > 0 && at < end).toSorted((a, b) => a - b)
  const stops = [...new Set([0, ...inner, Math.max(1, end)])]
  const parts = stops.length - 1
  return {
    fractionOf: (at) => {
      const part = Math.min(
        parts - 1,
        Math.max(
          0,
          stops.findLastIndex((stop) => stop <= at),
        ),
      )
      const [from, to] = [stops[part] ?? 0, stops[part + 1] ?? 1]
      return (part + Math.min(1, Math.max(0, (at - from) / (to - from)))) / parts
    },
    timeAt: (fraction) => {
      const place = Math.min(1, Math.max(0, fraction)) * parts
      const part = Math.min(parts - 1, Math.floor(place))
      const [from, to] = [stops[part] ?? 0, stops[part + 1] ?? 1]
      return from + (place - part) * (to - from)
    },
  }
}
