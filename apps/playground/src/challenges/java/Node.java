import java.io.*;
import java.lang.reflect.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

// ---- Lockstep's library. There is no need to change anything below this line. ----

/**
 * One node. A crash ends all its code and loses its fields. Messages may be lost, duplicated and reordered.
 *
 * All code runs on one thread, and never blocks: continue with thenApply or thenCompose. Bodies, replies and durable
 * values are numbers, booleans, strings, enums and records. A record may also have Lists, Sets and Maps with string keys.
 */
final class Node {
  final String id;
  /** All nodes, this one included. */
  final List<String> nodes;
  /** The other nodes. */
  final List<String> peers;
  final int majority;

  /** Handles the messages of a type. The handler returns the reply, a future of it, or null. */
  <T> void on(String type, Class<T> bodyType, BiFunction<T, String, Object> handlerWithSender) {
    handlers.put(type, (body, from) -> handlerWithSender.apply(Json.as(bodyType, body), from));
    int line = StackWalker.getInstance().walk(frames -> frames
        .filter(frame -> !frame.getClassName().equals("Node")).findFirst().orElseThrow().getLineNumber());
    emit("do", "on", "type", type, "line", line);
  }

  <T> void on(String type, Class<T> bodyType, Function<T, Object> handler) {
    on(type, bodyType, (body, from) -> handler.apply(body));
  }

  void on(String type, Supplier<Object> handler) {
    on(type, Object.class, (body, from) -> handler.get());
  }

  /** Sends a message once, without waiting for a reply. */
  void send(String to, String type, Object body) {
    emit("do", "send", "to", to, "type", type, "body", body);
  }

  /** Sends a request once. Completes with the reply, or with null after the timeout. */
  <R> CompletableFuture<R> call(String to, String type, Object body, Class<R> replyType, double timeoutMs) {
    return await("do", "call", "to", to, "type", type, "body", body, "timeoutMs", timeoutMs)
        .thenApply(reply -> Json.as(replyType, reply));
  }

  /** Retries a request every 200 ms until its reply arrives. */
  <R> CompletableFuture<R> ask(String to, String type, Object body, Class<R> replyType) {
    return await("do", "ask", "to", to, "type", type, "body", body).thenApply(reply -> Json.as(replyType, reply));
  }

  /** Sends a request to all nodes, and completes with the replies of the first count nodes. */
  <R> CompletableFuture<List<R>> quorum(String type, Object body, Class<R> replyType, int count) {
    return await("do", "quorum", "type", type, "body", body, "count", count)
        .thenApply(replies -> ((List<?>) replies).stream().map(reply -> Json.as(replyType, reply)).toList());
  }

  /** The same for a majority. */
  <R> CompletableFuture<List<R>> quorum(String type, Object body, Class<R> replyType) {
    return quorum(type, body, replyType, majority);
  }

  /** A value on this node's disk. It is initial until it is set. */
  @SuppressWarnings("unchecked")
  <T> Durable<T> durable(String name, T initial) {
    if (initial == null || initial instanceof Collection || initial instanceof Map) {
      throw new IllegalArgumentException("Put the durable value '" + name + "' into a record, which tells its type");
    }
    return (Durable<T>) durables.computeIfAbsent(name,
        key -> new Durable<>(name, disk.containsKey(name) ? Json.as(initial.getClass(), disk.get(name)) : initial));
  }

  static final class Durable<T> {
    private final String name;
    private T value;

    private Durable(String name, T value) {
      this.name = name;
      this.value = value;
    }

    T get() {
      return value;
    }

    /** Writes a new value. A crash before the next sync has finished may lose it. */
    void set(T next) {
      value = next;
      emit("do", "set", "name", name, "value", next);
    }
  }

  /** Completes once all durable values that were set so far are on disk. */
  CompletableFuture<Void> sync() {
    return await("do", "sync").thenApply(done -> null);
  }

  CompletableFuture<Void> sleep(double ms) {
    return await("do", "sleep", "ms", ms).thenApply(done -> null);
  }

  /** Runs a task every ms milliseconds. */
  void every(double ms, Runnable task) {
    sleep(Math.max(1, ms)).thenRun(() -> {
      every(ms, task);
      task.run();
    });
  }

  /** A seeded random number in [0, 1). */
  double random() {
    return random.nextDouble();
  }

  /** Shows a value of this node in the pictures. */
  void show(String name, Object value) {
    emit("do", "show", "name", name, "value", value);
  }

  private static final Thread MAIN = Thread.currentThread();
  private static final StringBuilder effects = new StringBuilder();
  /** The number of the step that is running, or 0. */
  private static volatile long running;

  private final Map<String, BiFunction<Object, String, Object>> handlers = new HashMap<>();
  private final Map<String, Durable<?>> durables = new HashMap<>();
  private final Map<Long, Stage<Object>> waiting = new HashMap<>();
  /** Futures without a dependent stage. An exception in one of them would go unnoticed. */
  private final Set<Stage<?>> ends = new LinkedHashSet<>();
  private final Map<?, ?> disk;
  private final SplittableRandom random;
  private long lastId;

  private Node(Map<?, ?> start) {
    id = (String) start.get("node");
    nodes = ((List<?>) start.get("nodes")).stream().map(String.class::cast).toList();
    peers = nodes.stream().filter(other -> !other.equals(id)).toList();
    majority = nodes.size() / 2 + 1;
    disk = (Map<?, ?>) start.get("disk");
    random = new SplittableRandom((Long) start.get("seed"));
  }

  /** Runs all nodes: one line of stdin is one step of one node. System.out becomes the log. */
  static void serve(Consumer<Node> setUp) throws IOException {
    var out = new FileOutputStream(FileDescriptor.out);
    System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    System.setErr(System.out);
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
    watchForHangs();
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var all = new HashMap<Object, Node>();
    long steps = 0;
    for (String line; (line = in.readLine()) != null; ) {
      running = ++steps;
      try {
        var input = (Map<?, ?>) new Json(line).next();
        if (input.get("event").equals("start")) {
          all.put(input.get("node"), new Node(input));
          setUp.accept(all.get(input.get("node")));
          refuseStaticState();
        }
        all.get(input.get("node")).step(input);
      } catch (Throwable error) {
        fail(error);
      }
      running = 0;
      out.write(effects.append('\n').toString().getBytes(StandardCharsets.UTF_8));
      effects.setLength(0);
    }
  }

  private void step(Map<?, ?> input) {
    if (input.get("event").equals("done")) waiting.remove(input.get("id")).complete(input.get("value"));
    if (input.get("event").equals("message")) {
      Object result = handlers.get(input.get("type")).apply(input.get("body"), (String) input.get("from"));
      var reply = result instanceof CompletableFuture<?> future ? future : CompletableFuture.completedFuture(result);
      reply.thenAccept(value -> emit("do", "reply", "id", input.get("id"), "value", value)).exceptionally(Node::fail);
    }
    for (var end : ends) if (end.isCompletedExceptionally()) end.join();
    ends.removeIf(Stage::isDone);
  }

  private CompletableFuture<Object> await(Object... fields) {
    var done = new Stage<Object>();
    waiting.put(++lastId, done);
    Object[] numbered = Arrays.copyOf(fields, fields.length + 2);
    numbered[fields.length] = "id";
    numbered[fields.length + 1] = lastId;
    emit(numbered);
    return done;
  }

  private static void emit(Object... fields) {
    if (Thread.currentThread() != MAIN) fail(new IllegalStateException("A node has one thread. Start no other"));
    var effect = new HashMap<Object, Object>();
    for (int at = 0; at < fields.length; at += 2) effect.put(fields[at], fields[at + 1]);
    effects.append(Json.text(effect)).append('\n');
  }

  private final class Stage<T> extends CompletableFuture<T> {
    @Override public <U> CompletableFuture<U> newIncompleteFuture() {
      var next = new Stage<U>();
      ends.remove(this);
      ends.add(next);
      return next;
    }

    @Override public Executor defaultExecutor() {
      throw new IllegalStateException("A node has one thread. Use the method without Async");
    }

    @Override public T join() {
      if (!isDone()) throw new IllegalStateException("A node cannot block. Continue with thenApply or thenCompose");
      return super.join();
    }

    @Override public T get() {
      return join();
    }
  }

  /** All nodes and runs share one JVM, so a static field would survive crashes. */
  private static void refuseStaticState() throws IllegalAccessException {
    for (Field field : Main.class.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) continue;
      field.setAccessible(true);
      if (Modifier.isFinal(field.getModifiers()) && !isContainer(field.get(null))) continue;
      throw new IllegalStateException("All nodes would share the field " + field.getName() + ". Remove its 'static'");
    }
  }

  private static boolean isContainer(Object value) {
    if (value == null || value instanceof Comparator || value.getClass().isHidden()) return false;
    String name = value.getClass().getName();
    if (name.matches("java\\.util\\.(ImmutableCollections|regex\\.Pattern|logging).*")) return false;
    return value.getClass().isArray() || name.startsWith("java.util.");
  }

  private static void watchForHangs() {
    new Timer(true).schedule(new TimerTask() {
      private long before;

      @Override public void run() {
        long step = running;
        if (step != 0 && step == before) {
          var error = new IllegalStateException("This step does not end");
          error.setStackTrace(MAIN.getStackTrace());
          fail(error);
        }
        before = step;
      }
    }, 0, 5_000);
  }

  /** Prints an error with the lines of Main that led to it, and ends the program. */
  private static Void fail(Throwable error) {
    while (error instanceof CompletionException && error.getCause() != null) error = error.getCause();
    System.err.println(error);
    Arrays.stream(error.getStackTrace())
        .filter(frame -> frame.getModuleName() == null && !frame.getClassName().matches("(Node|Json)(\\$.*)?"))
        .filter(frame -> !frame.getMethodName().equals("main"))
        .limit(10).forEach(frame -> System.err.println("  at " + frame));
    Runtime.getRuntime().halt(1);
    return null;
  }
}

/** Converts between JSON and records. */
final class Json {
  private static final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
  private final String text;
  private int at;

  /** The input comes from Lockstep, so it is valid and has no spaces between tokens. */
  Json(String text) {
    this.text = text;
  }

  Object next() {
    char first = text.charAt(at++);
    if (first == '"') return string();
    if (first == '[' || first == '{') {
      var list = new ArrayList<Object>();
      var map = new LinkedHashMap<Object, Object>();
      while (text.charAt(at) != ']' && text.charAt(at) != '}') {
        if (text.charAt(at) == ',') at++;
        Object item = next();
        if (first == '[') list.add(item);
        else {
          at++;
          map.put(item, next());
        }
      }
      at++;
      return first == '[' ? list : map;
    }
    int start = at - 1;
    while (",]}".indexOf(text.charAt(at)) < 0) at++;
    String word = text.substring(start, at);
    if (first == 'n') return null;
    if (first == 't' || first == 'f') return first == 't';
    if (word.contains(".") || word.contains("e")) return Double.valueOf(word);
    return Long.valueOf(word);
  }

  private String string() {
    var string = new StringBuilder();
    for (char c; (c = text.charAt(at++)) != '"'; string.append(c)) {
      if (c != '\\') continue;
      c = text.charAt(at++);
      if (c == 'u') c = (char) Integer.parseInt(text, at, at += 4, 16);
      else c = "\"\\\b\f\n\r\t".charAt("\"\\bfnrt".indexOf(c));
    }
    return string.toString();
  }

  /** Maps and sets are sorted, because their own order may differ between two JVMs. */
  static String text(Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) return String.valueOf(value);
    if (value instanceof Enum<?> constant) return text(constant.name());
    if (value instanceof String string) {
      var quoted = new StringBuilder("\"");
      for (char c : string.toCharArray()) {
        if (c < ' ' || c == '"' || c == '\\') quoted.append(String.format("\\u%04x", (int) c));
        else quoted.append(c);
      }
      return quoted.append('"').toString();
    }
    var parts = new ArrayList<String>();
    if (value instanceof Collection<?> items) for (Object item : items) parts.add(text(item));
    else if (value instanceof Map<?, ?> map) map.forEach((key, item) -> parts.add(text(key(key)) + ":" + text(item)));
    else for (var part : componentsOf(value.getClass())) parts.add(text(part.getName()) + ":" + text(read(part, value)));
    if (value instanceof Set || value instanceof Map) Collections.sort(parts);
    return value instanceof Collection ? "[" + String.join(",", parts) + "]" : "{" + String.join(",", parts) + "}";
  }

  @SuppressWarnings("unchecked")
  static <T> T as(Class<T> type, Object json) {
    return (T) convert(type, json);
  }

  private static Object convert(Type type, Object json) {
    var raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : null;
    Type item = arguments == null ? Object.class : arguments[arguments.length - 1];
    if (raw == Object.class || json == null && !raw.isPrimitive()) return json;
    if (json instanceof Long number && (raw == int.class || raw == Integer.class)) return Math.toIntExact(number);
    if (json instanceof Long && (raw == long.class || raw == Long.class)) return json;
    if (json instanceof Number number && (raw == double.class || raw == Double.class)) return number.doubleValue();
    if (json instanceof Boolean && (raw == boolean.class || raw == Boolean.class)) return json;
    if (json instanceof String && raw == String.class) return json;
    if (raw.isEnum()) for (Object one : raw.getEnumConstants()) if (((Enum<?>) one).name().equals(json)) return one;
    if (json instanceof List<?> list && (raw == List.class || raw == Set.class)) {
      Collection<Object> items = raw == List.class ? new ArrayList<>() : new LinkedHashSet<>();
      for (Object one : list) items.add(convert(item, one));
      return items;
    }
    if (json instanceof Map<?, ?> map && raw == Map.class) {
      var items = new LinkedHashMap<Object, Object>();
      map.forEach((key, one) -> items.put(key, convert(item, one)));
      return items;
    }
    if (json instanceof Map<?, ?> map && raw.isRecord()) return record(raw, map);
    throw new IllegalArgumentException("Cannot read " + text(json) + " as " + type.getTypeName());
  }

  private static Object record(Class<?> type, Map<?, ?> json) {
    var parts = componentsOf(type);
    var types = new Class<?>[parts.length];
    var values = new Object[parts.length];
    for (int at = 0; at < parts.length; at++) {
      String name = parts[at].getName();
      if (!json.containsKey(name)) {
        throw new IllegalArgumentException(type.getSimpleName() + " needs '" + name + "', but got " + text(json));
      }
      types[at] = parts[at].getType();
      values[at] = convert(parts[at].getGenericType(), json.get(name));
    }
    try {
      var constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException error) {
      throw new CompletionException(error.getCause() == null ? error : error.getCause());
    }
  }

  private static RecordComponent[] componentsOf(Class<?> type) {
    if (!type.isRecord()) throw new IllegalArgumentException(type.getSimpleName() + " is no record, List, Set or Map");
    return components.computeIfAbsent(type, Class::getRecordComponents);
  }

  private static String key(Object key) {
    if (key instanceof String string) return string;
    throw new IllegalArgumentException("The keys of a Map must be strings, but one is " + key);
  }

  private static Object read(RecordComponent part, Object record) {
    try {
      part.getAccessor().setAccessible(true);
      return part.getAccessor().invoke(record);
    } catch (ReflectiveOperationException error) {
      throw new CompletionException(error);
    }
  }
}
