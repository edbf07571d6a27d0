/** Coding challenges on a rule or a protocol, and the API for defining more. */
export {
  type Bilingual,
  type ChallengeCard,
  type ChallengeWords,
  type Goal,
  starterOf,
} from './card.ts'
export { type Challenge, lessonTrial, type Runs, type Trial } from './challenge.ts'
export type { ClusterState, NodeState } from './grading/cluster-state.ts'
export type { ValueDraws } from './generation/values.ts'
export { gradeProgram, type ProgramRequest } from './grading/grade-program.ts'
export { gradeInThread, type GradingRequest } from './grading/in-thread.ts'
export type { Budget, ExtendedCoverage, Progress, Report } from './grading/report.ts'
export { gradeJava, type JavaRequest } from './java/grade-java.ts'
export { type JavaFiles, javaFilesOf } from './java/source.ts'
export { type ProtocolExam, protocolChallenge } from './kinds/protocol-challenge.ts'
export { type ResultType, resultTypes } from './kinds/result-type.ts'
export { combinations, type RuleExam, ruleChallenge } from './kinds/rule-challenge.ts'
export type { ProtocolSearch } from './kinds/protocol-search.ts'
export { loadChallenges } from './load.ts'
export { readSavedRun, type SavedRun, savedRunText } from './saved/saved-run.ts'
export { savedTest } from './saved/saved-test.ts'
export { sayNote } from './sentences.ts'
export { type TimelineEvent, timelineOf } from './timeline.ts'
