/** The components of all patterns. The checkers of principles and the syntax of expressions have paths of their own. */
export { AsyncSequence } from './behavioral/async-iterator.ts'
export { rendezvous, roundRobin, type Target } from './behavioral/balancing.ts'
export {
  chain,
  ChainError,
  type Handler,
  handler,
  type Link,
} from './behavioral/chain-of-responsibility.ts'
export { CommandQueue, QueueFull } from './behavioral/command-queue.ts'
export {
  type Apply,
  CommandHistory,
  type CommandResult,
  type HistoryOptions,
  NothingLeft,
  replay,
} from './behavioral/command.ts'
export { negotiate } from './behavioral/content-negotiation.ts'
export { Budget } from './behavioral/interpreter/budget.ts'
export { ExpressionError, type ExpressionErrorCode } from './behavioral/interpreter/errors.ts'
export { type EvaluateOptions, Expression, Template } from './behavioral/interpreter/expression.ts'
export { Sequence } from './behavioral/iterator.ts'
export {
  type Balance,
  type Change,
  type Clock,
  every,
  heartbeat,
  type Instance,
  NoInstance,
  type Repetition,
  ServiceRegistry,
} from './behavioral/mediator.ts'
export { type Memento, MementoError, Originator } from './behavioral/memento.ts'
export {
  Chart,
  type ChartBehaviour,
  type ChartEvent,
  ChartInstance,
  type ChartSnapshot,
  type ChartState,
  type PathOf,
  type Region,
} from './behavioral/nested-state.ts'
export {
  EventBus,
  ListenersFailed,
  type SubscribeOptions,
  type Unsubscribe,
} from './behavioral/observer.ts'
export {
  type Behaviour,
  type EventOf,
  Machine,
  MachineInstance,
  type StateOf,
  type Table,
  TransitionRefused,
} from './behavioral/state.ts'
export { type Candidate, NoStrategy, StrategySelector } from './behavioral/strategy.ts'
export { Procedure, SkeletonReplaced, StepsFailed } from './behavioral/template-method.ts'
export { TokenBucket } from './behavioral/token-bucket.ts'
export {
  type FileTree,
  type Node,
  type Step,
  TreeLoop,
  type Visitor,
  walk,
  type WalkOptions,
} from './behavioral/visitor.ts'
export {
  type Dialect,
  mariadb,
  postgres,
  sqlite,
  type TwoPhase,
} from './creational/abstract-factory.ts'
export {
  BuilderError,
  type BuilderFault,
  type Builders,
  type FinalStage,
  type Stage,
  stagedBuilder,
} from './creational/builder.ts'
export {
  MemoryResources,
  type Resource,
  ResourceError,
  type ResourceFault,
  ResourceLoader,
} from './creational/factory-method.ts'
export {
  cloneOf,
  type Cloner,
  deepClone,
  Prototypes,
  shallowClone,
} from './creational/prototype.ts'
export { sharedOnce, sharedOnceCells } from './creational/shared-once.ts'
export {
  type Creator,
  type NoCreators,
  Registry,
  RegistryError,
  type RegistryFault,
} from './creational/simple-factory.ts'
export {
  reviveSingleton,
  Singleton,
  singleton,
  type SingletonAccess,
  SingletonError,
  type SingletonFault,
} from './creational/singleton-class.ts'
export {
  eager,
  holder,
  lazy,
  once,
  registered,
  SingletonCycleError,
} from './creational/singleton.ts'
export { MixedDialectsError, Sql, type SqlValue } from './creational/sql-text.ts'
export {
  adapt,
  type AdaptedObject,
  type Callback,
  callbackify,
  EmptyRejectionError,
  type Mapping,
  type Page,
  paginate,
  promisify,
} from './structural/adapter.ts'
export {
  type CacheEntry,
  ExpiringCache,
  LoadingCache,
  RecentStorage,
  type Storage,
} from './structural/bridge.ts'
export {
  Branch,
  type Component,
  CompositeError,
  type CompositeFault,
  fold,
  Leaf,
  leavesOf,
} from './structural/composite.ts'
export {
  type AsyncFunction,
  cached,
  compose,
  decorate,
  limited,
  type Measure,
  metered,
  retrying,
  type RetryPolicy,
  TimeLimitError,
  unwrap,
  type Wrapper,
} from './structural/decorator.ts'
export { Loader, NotFoundError } from './structural/delegate.ts'
export { Dispatcher, NoWorkerError, type Worker } from './structural/dispatch.ts'
export {
  BufferOverrun,
  type Source,
  type SourceListener,
  toIterable,
  toSource,
} from './structural/event-adapter.ts'
export {
  type Connection,
  type Row,
  RowCountError,
  SqlOperations,
  SqlTemplate,
  type Statement,
} from './structural/facade.ts'
export { type InternKey, InternPool, ranged } from './structural/flyweight.ts'
export {
  BlackBoxLog,
  fanOut,
  type Fields,
  type Level,
  LevelLog,
  lineSink,
  type Log,
  type LogOptions,
  type LogRecord,
  RecentSink,
  type Sink,
} from './structural/log-bridge.ts'
export {
  ObjectPool,
  PoolError,
  type PoolFault,
  type PoolOptions,
} from './structural/object-pool.ts'
export {
  AccessError,
  type CallbackFilter,
  forwarding,
  guarded,
  type Invocation,
  type InvocationHandler,
  proxied,
  remote,
  type RemoteObject,
  targetOf,
  virtual,
} from './structural/proxy.ts'
export { type Constructor, subclassProxy } from './structural/subclass-proxy.ts'
