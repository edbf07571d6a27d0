import type { Lab, Portrait } from '@lockstep/sim'

/** The same lab, whose pictures get the machine's time. Its processes measure with clocks that are `factor` times slower. */
export function withDilatedViews(lab: Lab, factor: number): Lab {
  const { views } = lab
  if (factor === 1) return lab
  return {
    ...lab,
    views: {
      ...views,
      ...(views.portrait && {
        portrait: (view, id) => dilatedPortrait(views.portrait?.(view, id) ?? {}, factor),
      }),
      ...(views.requestSpan && {
        requestSpan: (event) => {
          const span = views.requestSpan?.(event)
          return span && { ...span, tookMs: span.tookMs * factor }
        },
      }),
    },
  }
}

function dilatedPortrait(portrait: Portrait, factor: number): Portrait {
  const { spans, readings = [], dots } = portrait
  // The page lets a clock run on at the machine's rate, and the other values of its chart share its axis.
  const hasClock = readings.some(({ isClock }) => isClock)
  const scaled = <One extends { readonly value: number }>(one: One): One => ({
    ...one,
    value: one.value * factor,
  })
  return {
    ...portrait,
    ...(spans && {
      spans: spans.map((span) => (span.forMs ? { ...span, forMs: span.forMs * factor } : span)),
    }),
    ...(hasClock && { readings: readings.map(scaled), ...(dots && { dots: dots.map(scaled) }) }),
  }
}
