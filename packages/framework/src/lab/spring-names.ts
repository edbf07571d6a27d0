/** The Spring class that corresponds to each participant. */
export const springNames = {
  program: 'main',
  factory: 'DefaultListableBeanFactory',
  creator: 'AbstractAutowireCapableBeanFactory',
  context: 'AbstractApplicationContext',
  processor: 'BeanPostProcessor',
  scanner: 'ClassPathBeanDefinitionScanner',
  autoProxy: 'AbstractAutoProxyCreator',
  chain: 'ReflectiveMethodInvocation',
  manager: 'PlatformTransactionManager',
  dispatcher: 'DispatcherServlet',
  mapping: 'RequestMappingHandlerMapping',
  adapter: 'RequestMappingHandlerAdapter',
  interceptor: 'HandlerInterceptor',
  listener: 'ApplicationListener',
} as const
