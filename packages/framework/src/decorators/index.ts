export { annotationConfig, Autowired, PostConstruct, PreDestroy } from './members.ts'
export { beanOf, Component } from './component.ts'
export { Final, type MethodMark, Transactional } from './method-mark.ts'
