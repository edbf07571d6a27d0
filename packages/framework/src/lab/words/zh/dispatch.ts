import type { LessonWords } from '@lockstep/patterns/lab'

/** The Chinese words of the experiments in `experiments/dispatch.ts`. */
export const dispatch: LessonWords = {
  'framework-dispatch': {
    title: 'Spring MVC：DispatcherServlet 处理请求的流程',
    summary: '同一个分发器处理一个正常请求和一个出错的请求。',
    steps: {
      problem: {
        text: '浏览器请求 /tea。所有请求都从 `service`（即 Spring 的 `doService`）进入 `DispatcherServlet`，再交给 `doDispatch`。',
      },
      mapping: {
        text: '处理器映射（handler mapping）找到这个路径的处理器。处理器和所有拦截器组成执行链（execution chain）。',
      },
      adapter: {
        text: '拦截器放行了请求。处理器适配器（handler adapter）解析参数并调用方法，对应 Spring 的 `invokeAndHandle`。',
      },
      render: {
        text: '`handleReturnValue` 得到模型和视图名，Spring 用 `getModelAndView` 把它们取出。`postHandle` 之后，分发器渲染视图。',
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
  'framework-init-strategies': {
    title: 'initStrategies：Spring MVC 的九大组件',
    summary: '处理第一个请求之前，分发器先收集自己的组件。',
    steps: {
      problem: {
        text: 'Tomcat 调用 Servlet 的 `init`，再经 `initServletBean` 和 `onRefresh` 到达 `initStrategies`，在这里初始化九大组件。',
      },
      optional: {
        text: '每个组件都先到容器中查找。`MultipartResolver` 负责文件上传，只有它没有默认实现，所以这里是 `null`。',
      },
      defaults: {
        text: '接下来四个取自 `DispatcherServlet.properties` 中的默认实现：语言环境解析器、主题解析器、处理器映射器和处理器适配器。',
      },
      lookup: {
        text: '然后是异常解析器、视图名转换器和视图解析器。其中两个由应用定义了 bean，就不再使用默认实现。',
      },
      nine: {
        text: '最后的 `FlashMapManager` 在重定向时传递参数。Spring 7 移除了 `ThemeResolver`，只剩八个。Lockstep 的分发器有其中四个：映射器、适配器、异常解析器和视图解析器。',
      },
    },
    remember: [
      '分发器只在启动时收集一次组件。',
      '先到容器中查找，并且备有默认实现。',
      '每个组件都是可以替换的策略。',
    ],
    elsewhere: [
      'Spring：`HttpServletBean.init`、`FrameworkServlet.initServletBean`、`DispatcherServlet.initStrategies`',
    ],
    topics: [
      { name: 'initStrategies', also: ['init', 'initServletBean', 'onRefresh'] },
      { name: '九大组件', also: ['9大组件', '9 大组件'], step: 'nine' },
    ],
  },
}
