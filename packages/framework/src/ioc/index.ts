export { BeanError, type BeanErrorCode, type BeanFault } from './bean-error.ts'
export type { BeanFactory } from './bean-factory.ts'
export { BeanPostProcessor } from './bean-post-processor.ts'
export { BeanStore } from './bean-store.ts'
export { type BeanClass, type BeanType, type OpenedClass, Token } from './bean-type.ts'
export type {
  BeanFactoryAware,
  BeanNameAware,
  InitializingBean,
  MadeSingleton,
  SmartInitializingSingleton,
} from './callbacks.ts'
export { DefaultBeanFactory } from './default-bean-factory.ts'
export {
  type BeanDefinition,
  type BeanOptions,
  type BeanSettings,
  beanMethod,
  component,
  existing,
  type FactoryBean,
  factoryBean,
} from './definition.ts'
export {
  all,
  type BeanProvider,
  constant,
  Dependency,
  expression,
  type Injector,
  lazy,
  named,
  optional,
  provider,
  type Wanted,
} from './dependency.ts'
export { type Scope, WorkScope } from './scope.ts'
export {
  ApplicationContext,
  BeanFactoryPostProcessor,
  ContextClosedEvent,
  type ContextOptions,
  ContextRefreshedEvent,
} from './context/application-context.ts'
export {
  type Condition,
  type ConditionContext,
  type Configuration,
  onBean,
  onMissingBean,
  onProfile,
  onProperty,
} from './context/configuration.ts'
export type { Closeable } from './context/closeable.ts'
export { Environment, type PropertySource, property } from './context/environment.ts'
export { ApplicationEventPublisher, ApplicationListener } from './context/events.ts'
export { Lifecycle } from './context/lifecycle.ts'
export { type Messages, MessageSource } from './context/messages.ts'
