export {
  Argument,
  exchange,
  pathVariable,
  type Read,
  requestBody,
  requestForm,
  requestHeader,
  requestParam,
  type StandardSchema,
  type ValuesOf,
} from './argument.ts'
export { DispatcherServlet, type DispatcherStrategies, webMvc } from './dispatcher-servlet.ts'
export { type WebRequest } from './web-request.ts'
export { type AnswerBody, type WebAnswer } from './web-answer.ts'
export { Exchange } from './exchange.ts'
export {
  type Handler,
  HandlerAdapter,
  HandlerMapping,
  HandlerMethod,
  ReturnValueHandler,
} from './handler.ts'
export { exceptionHandler, HandlerExceptionResolver } from './handler-exception-resolver.ts'
export { HandlerInterceptor } from './handler-interceptor.ts'
export { ModelAndView, redirect, ResponseEntity } from './handler-result.ts'
export { HttpMessageConverter } from './http-message-converter.ts'
export { type InterceptedPaths, mappedInterceptor } from './mapped-interceptor.ts'
export { PathPattern } from './path-pattern.ts'
export {
  Controller,
  controller,
  deleteMapping,
  getMapping,
  patchMapping,
  postMapping,
  putMapping,
  type RequestMapping,
  requestMapping,
} from './request-mapping.ts'
export { ResponseStatusError } from './response-status-error.ts'
export { type TemplateEngine, templateViews, type View, ViewResolver } from './view-resolver.ts'
