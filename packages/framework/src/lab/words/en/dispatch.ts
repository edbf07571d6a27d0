import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/dispatch.ts`. */
export const dispatch: LessonWords = {
  'framework-dispatch': {
    title: 'Spring MVC: how DispatcherServlet handles a request',
    summary: 'One dispatcher takes a good request and a bad one.',
    steps: {
      problem: {
        text: 'A browser asks for /tea. The method of the shop knows nothing of paths and HTML. A dispatcher stands between them.',
      },
      mapping: {
        text: 'The handler mapping finds the handler of the path. The handler and all interceptors form the execution chain.',
      },
      adapter: {
        text: 'The interceptor has let the request pass. The handler adapter takes the name from the path, and calls the method.',
      },
      render: {
        text: 'The return value names a view. After postHandle, the dispatcher renders this view. afterCompletion comes last.',
      },
      error: {
        text: 'The second request asks for cake, and the method throws an error.',
        ask: 'Which methods of the interceptor will still run?',
        answer: 'Only afterCompletion runs. postHandle needs a result.',
        choices: {
          both: 'postHandle and afterCompletion',
          last: 'Only afterCompletion',
          none: 'No method',
        },
      },
      resolved: {
        text: 'An exception resolver has chosen another view, with status 404. Clean up in afterCompletion, because it runs in both cases.',
      },
    },
    remember: [
      'The mapping finds the handler, the adapter calls it, and the view renders the result.',
      'An exception skips `postHandle`, and goes to the exception resolvers.',
      '`afterCompletion` runs in both cases.',
    ],
    elsewhere: [
      'Spring: `DispatcherServlet.doDispatch`, `RequestMappingHandlerAdapter`, `ServletInvocableHandlerMethod.invokeAndHandle`',
    ],
    topics: [
      {
        name: 'Spring MVC',
        also: ['MVC', 'MVC sequence diagram', 'DispatcherServlet', 'doService', 'doDispatch'],
        isOnMap: true,
      },
      { name: 'getHandler', also: ['getHandlerExecutionChain', 'HandlerMapping'], step: 'mapping' },
      {
        name: 'getHandlerAdapter',
        also: ['handle', 'invokeHandlerMethod', 'invokeAndHandle'],
        step: 'adapter',
      },
      {
        name: 'render',
        also: ['handleReturnValue', 'getModelAndView', 'ModelAndView', 'processDispatchResult'],
        step: 'render',
      },
      { name: 'processHandlerException', also: ['HandlerExceptionResolver'], step: 'resolved' },
    ],
  },
}
