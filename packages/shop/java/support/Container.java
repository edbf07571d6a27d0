import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** What Spring does for a design: it injects the fields, makes the proxy, and runs the jobs. */
class Container {
  /** The proxy. It is also what the design gets as {@code self}. */
  final OrderService service;

  private final OrderService target;
  private final Database database;
  private final List<Method> jobs;

  Container(Class<? extends OrderService> design, Database database, Redis redis)
      throws ReflectiveOperationException {
    this.database = database;
    target = design.getConstructor().newInstance();
    InvocationHandler handler = (proxy, method, arguments) ->
        intercept(design.getMethod(method.getName(), method.getParameterTypes()), arguments);
    service = (OrderService) Proxy.newProxyInstance(
        design.getClassLoader(), new Class<?>[] {OrderService.class}, handler);
    jobs = Arrays.stream(design.getMethods())
        .filter(method -> method.isAnnotationPresent(Scheduled.class))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
    inject(Map.of(
        OrderService.class, service,
        JdbcTemplate.class, new JdbcTemplate(database),
        Redis.class, redis,
        Broker.class, new Broker(redis)));
  }

  /** Runs each job once, one after the other, like Spring's scheduler with its single thread. */
  void runJobs() throws Exception {
    for (Method job : jobs) intercept(job);
  }

  private void inject(Map<Class<?>, Object> beans) throws IllegalAccessException {
    for (Field field : target.getClass().getDeclaredFields()) {
      if (!field.isAnnotationPresent(Autowired.class)) continue;
      Object bean = beans.get(field.getType());
      if (bean == null) throw new IllegalStateException("There is no bean for " + field);
      field.setAccessible(true);
      field.set(target, bean);
    }
  }

  private Object intercept(Method method, Object... arguments) throws Exception {
    if (!method.isAnnotationPresent(Transactional.class)) return invoke(method, arguments);
    return database.inTransaction(() -> invoke(method, arguments));
  }

  private Object invoke(Method method, Object[] arguments) throws Exception {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
