/** Durable sagas in a SQL database, which several processes share. */
export type { SqlSagaObserver, SqlSagasOptions, StartOptions, WaitOptions } from './options.ts'
export { SqlSagas } from './sql-sagas.ts'
export type { ListOptions, SagaFailure, SagaState, SagaStatus } from './status.ts'
