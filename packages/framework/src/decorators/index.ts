export { annotationConfig, Autowired, PostConstruct, PreDestroy } from './members.ts'
export { beanOf, Component, type ComponentOptions } from './component.ts'
export { Final, methodDecorator, type MethodMark, Transactional } from './method-decorator.ts'
export {
  controllerOf,
  DeleteMapping,
  GetMapping,
  PatchMapping,
  PostMapping,
  PutMapping,
  RestController,
  type RestControllerOptions,
  type RouteMark,
} from './routes.ts'
