import type { LessonWords } from '@lockstep/patterns/lab'

/** The words of the experiments in `experiments/dispatch.ts`. */
export const dispatch: LessonWords = {
  'framework-dispatch': {
    title: 'Spring MVC: how DispatcherServlet handles a request',
    summary: 'One dispatcher takes a good request and a bad one.',
    steps: {
      problem: {
        text: "A browser asks for /tea. Every request enters the `DispatcherServlet` by `service`, Spring's `doService`, and goes on to `doDispatch`.",
      },
      mapping: {
        text: 'The handler mapping finds the handler of the path. The handler and all interceptors form the execution chain.',
      },
      adapter: {
        text: 'The interceptor has let the request pass. The handler adapter resolves the arguments and calls the method. Spring does this in `invokeAndHandle`.',
      },
      render: {
        text: '`handleReturnValue` has given a model and a view name, which Spring collects in `getModelAndView`. After `postHandle`, the dispatcher renders the view.',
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
  'framework-init-strategies': {
    title: 'initStrategies: the nine components of Spring MVC',
    summary: 'Before its first request, the dispatcher collects its parts.',
    steps: {
      problem: {
        text: "Tomcat calls the servlet's `init`. That leads through `initServletBean` and `onRefresh` to `initStrategies`, which collects nine components.",
      },
      optional: {
        text: 'Each component is looked up in the container first. `MultipartResolver` parses uploads. It is the only one without a default, so here it stays `null`.',
      },
      defaults: {
        text: 'The next four are defaults from `DispatcherServlet.properties`. They choose the locale, choose the theme, find the handler of a request, and call it.',
      },
      lookup: {
        text: 'Three more turn an exception into a view, derive a missing view name from the path, and find the view of a name. For two of them the application has a bean, which replaces the default.',
      },
      nine: {
        text: "`FlashMapManager` carries attributes across a redirect. That makes nine, or eight since Spring 7 removed `ThemeResolver`. Lockstep's dispatcher has the mapping, the adapter, and the resolvers of exceptions and views.",
      },
    },
    remember: [
      'The dispatcher collects its components once, at the start.',
      'It looks in the container first, and has defaults.',
      'Each component is a strategy that you can replace.',
    ],
    elsewhere: [
      'Spring: `HttpServletBean.init`, `FrameworkServlet.initServletBean`, `DispatcherServlet.initStrategies`',
    ],
    topics: [
      { name: 'initStrategies', also: ['init', 'initServletBean', 'onRefresh'] },
      { name: 'Nine components', also: ['9 components'], step: 'nine' },
    ],
  },
}
