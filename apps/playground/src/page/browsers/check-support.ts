import type { Plugin } from 'vite'
import { newerInScript } from './check-script.ts'
import { newerInStyle } from './check-style.ts'
import { oldestBrowsers } from './minimum.ts'

/** Newer features that a file may use, because it tests for them first or does well without them. */
const optional: readonly (readonly [file: RegExp, features: readonly string[]])[] = [
  [/page\/session\/idle\.ts$/, ['requestIdleCallback']],
  [/\/@codemirror\/commands\//, ['Intl.Segmenter']],
  [
    /\/@codemirror\/language\//,
    ['requestIdleCallback', 'cancelIdleCallback', 'Navigator.scheduling'],
  ],
  [/\/@codemirror\/view\//, ['EditContext', '.getComposedRanges()']],
  [/\/@noble\/hashes\//, ['Uint8Array.fromHex', '.toHex()']],
  // It needs `Temporal` only to parse a value that it got from `Temporal`.
  [/\/devalue\//, ['Uint8Array.fromBase64', '.toBase64()', 'Temporal']],
  [/\/fflate\//, ['Error.captureStackTrace']],
  // This `dispose` is Solid's own.
  [/\/solid-js\//, ['.dispose()']],
  // These only improve the breaks of lines and printed pages.
  [/\.css$/, ['text-wrap', 'text-wrap: balance', '@page', 'break-after: avoid']],
  // Without it, a lesson's pictures keep their size, and only scroll to their subject.
  [/\.css$/, ['zoom']],
  // Without it, a list in the Lab's bar is as wide as its longest option.
  [/\.css$/, ['field-sizing', 'field-sizing: content']],
]

/** A feature that one of the oldest browsers lacks, and the file that uses it. */
export interface Finding {
  readonly file: string
  readonly feature: string
}

/** Throws unless all findings are optional. */
export function refuseNewer(findings: readonly Finding[]): void {
  const lines = findings
    .filter(
      ({ file, feature }) =>
        !optional.some(([path, all]) => path.test(file) && all.includes(feature)),
    )
    .map(({ file, feature }) => `  ${feature} in ${file}\n`)
  if (lines.length === 0) return
  const oldest = Object.entries(oldestBrowsers).map((browser) => browser.join(' '))
  throw new Error(
    `One of ${oldest.join(', ')} lacks:\n${lines.join('')}` +
      'Do without it, or test for it before its use and list it in page/browsers/check-support.ts.',
  )
}

/**
 * Fails the build if the bundle needs more than the oldest supported browsers have. The bundler's target covers only
 * syntax, and the type checker neither sees dependencies nor knows the age of a web API.
 */
export function checkSupport(): Plugin {
  const findings: Finding[] = []
  const ownMethods = new Set<string>()
  return {
    name: 'check-support',
    renderChunk: {
      order: 'pre',
      handler(code, { fileName, modules }) {
        const { features, defined } = newerInScript(code)
        for (const name of defined) ownMethods.add(`.${name}()`)
        for (const feature of features) {
          const word = /(\w*)\W*$/.exec(feature)?.[1] ?? ''
          const users = Object.entries(modules)
            .filter(
              ([, one]) =>
                one.code?.includes(word) && newerInScript(one.code).features.has(feature),
            )
            .map(([id]) => id)
          for (const file of users.length > 0 ? users : [fileName]) findings.push({ file, feature })
        }
      },
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const [file, output] of Object.entries(bundle)) {
          if (output.type !== 'asset' || !file.endsWith('.css')) continue
          for (const feature of newerInStyle(Buffer.from(output.source).toString()))
            findings.push({ file, feature })
        }
        refuseNewer(findings.filter(({ feature }) => !ownMethods.has(feature)))
      },
    },
  }
}
