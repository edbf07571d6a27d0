/** The modules that `describe.ts` makes. */

declare module 'virtual:catalogue' {
  const catalogue: import('../../session/library.ts').Library['catalogue']
  export default catalogue
}

declare module 'virtual:loaders' {
  const loaders: ReadonlyMap<unknown, () => Promise<import('../../session/library.ts').Areas>>
  export default loaders
}

declare module 'virtual:overview-*' {
  const overview: import('@lockstep/sim').AreaWords
  export default overview
}

declare module 'virtual:searched' {
  const searched: readonly import('../../search/lesson-search.ts').SearchedArea[]
  export default searched
}

/** The path of the grader's bundle, which `challenge/sandbox/plugin.ts` builds. */
declare module 'virtual:grader' {
  const path: string
  export default path
}
