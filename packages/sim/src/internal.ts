/** Exports for Lockstep's own labs. They may change in any release. */
export { type CompletedOperation, operationsIn } from './kit/checkers/operations.ts'
export { defaultFaultWeights } from './kit/define-lab.ts'
export { glyphOf, type Glyphs, quietGlyph } from './kit/glyphs.ts'
export { drawValues } from './kit/values.ts'
export { VerdictFactory } from './kit/verdict-factory.ts'
export { ruleKnob } from './lab/knob.ts'
export { gauge } from './lab/measures.ts'
export { refuseTextbookFlaws } from './scenario-error.ts'
