import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/dispatch.ts`. */
export const dispatch: LessonWords = {
  'framework-dispatch': {
    title: 'Spring MVC：DispatcherServlet 处理请求的流程',
    summary: '同一个分发器处理一个正常请求和一个出错的请求。',
    steps: {
      problem: {
        text: '浏览器请求 /tea。商店的方法不了解路径和 HTML。分发器（DispatcherServlet）位于两者之间。',
      },
      mapping: {
        text: '处理器映射（handler mapping）找到这个路径的处理器。处理器和所有拦截器组成执行链（execution chain）。',
      },
      adapter: {
        text: '拦截器放行了请求。处理器适配器（handler adapter）从路径中取出名字，再调用方法。',
      },
      render: {
        text: '返回值指定了一个视图（view）。postHandle 之后，分发器渲染这个视图。最后执行 afterCompletion。',
      },
      error: {
        text: '第二个请求要的是 cake，方法抛出了异常。',
        ask: '拦截器的哪些方法还会执行？',
        answer: '只有 afterCompletion。postHandle 需要处理结果。',
        choices: {
          both: 'postHandle 和 afterCompletion',
          last: '只有 afterCompletion',
          none: '都不执行',
        },
      },
      resolved: {
        text: '异常解析器（exception resolver）选择了另一个视图，状态码是 404。清理工作应放在 afterCompletion 中，因为两种情况下它都会执行。',
      },
    },
    remember: [
      '映射器找到处理器，适配器调用它，视图渲染结果。',
      '出现异常时跳过 `postHandle`，交给异常解析器。',
      '无论成功还是异常，`afterCompletion` 都会执行。',
    ],
    elsewhere: [
      'Spring：`DispatcherServlet.doDispatch`、`RequestMappingHandlerAdapter`、`ServletInvocableHandlerMethod.invokeAndHandle`',
    ],
    topics: [
      {
        name: 'Spring MVC',
        also: ['MVC', 'SpringMVC', 'MVC 时序图', 'DispatcherServlet', 'doService', 'doDispatch'],
        isOnMap: true,
      },
      {
        name: 'getHandler',
        also: ['getHandlerExecutionChain', 'HandlerMapping', '处理器映射'],
        step: 'mapping',
      },
      {
        name: 'getHandlerAdapter',
        also: ['handle', 'invokeHandlerMethod', 'invokeAndHandle', '处理器适配器'],
        step: 'adapter',
      },
      {
        name: 'render',
        also: [
          'handleReturnValue',
          'getModelAndView',
          'ModelAndView',
          'processDispatchResult',
          '视图渲染',
        ],
        step: 'render',
      },
      {
        name: 'processHandlerException',
        also: ['HandlerExceptionResolver', '异常解析器'],
        step: 'resolved',
      },
    ],
  },
}
