export { type Advice, Aspect, type MethodCall } from './aspect.ts'
export { type AnnotatedMethod, annotatedMethods } from './annotated-methods.ts'
export { Annotation } from './annotation.ts'
export { type AutoProxyOptions, autoProxyCreator } from './auto-proxy.ts'
export {
  annotated,
  both,
  either,
  execution,
  type JoinPoint,
  matching,
  not,
  type Pointcut,
  within,
} from './pointcut.ts'
export { final } from './proxies.ts'
