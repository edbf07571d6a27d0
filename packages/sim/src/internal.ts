/** Exports for Lockstep's own labs. They may change in any release. */
export { type CompletedOperation, operationsIn } from './kit/checkers/operations.ts'
export { glyphOf, type Glyphs, quietGlyph } from './kit/glyphs.ts'
export { VerdictFactory } from './kit/verdict-factory.ts'
