/** The cases that every library must pass, for any test runner in Node. */
export type { Library, LibraryInstance, LibrarySetup } from './library.ts'
export { type LibraryCase, libraryCases } from './library-cases.ts'
