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
    var origin = new NodeSteps.Origin(type, NodeMistake.lineOf(new Throwable(), 0), null);
    handlers.put(type, (body, from) -> {
      NodeSteps.origin = origin;
      return handlerWithSender.apply(Json.as(bodyType, body), from);
    });
    emit("do", "on", "type", type, "line", origin.handlerLine());
  }

  <T> void on(String type, Class<T> bodyType, Function<T, Object> handler) {
    on(type, bodyType, (body, from) -> handler.apply(body));
  }

  void on(String type, Supplier<Object> handler) {
    on(type, Object.class, (body, from) -> handler.get());
  }

  /** Sends a message once, without waiting for a reply. */
  void send(String to, String type, Object body) {
    emit("do", "send", "to", to, "type", type, "body", body, "line", lineIfUnknown(to));
  }

  /** Sends a request once. Completes with the reply, or with null after the timeout. */
  <R> CompletableFuture<R> call(String to, String type, Object body, Class<R> replyType, double timeoutMs) {
    return await(reply -> Json.as(replyType, reply), "do", "call", "to", to, "type", type, "body", body, "timeoutMs", timeoutMs,
        "line", lineIfUnknown(to));
  }

  /** Retries a request every 200 ms until its reply arrives. */
  <R> CompletableFuture<R> ask(String to, String type, Object body, Class<R> replyType) {
    return await(reply -> Json.as(replyType, reply), "do", "ask", "to", to, "type", type, "body", body, "line", lineIfUnknown(to));
  }

  /** Sends a request to all nodes, and completes with the replies of the first count nodes. */
  <R> CompletableFuture<List<R>> quorum(String type, Object body, Class<R> replyType, int count) {
    if (count < 1 || count > nodes.size()) throw new NodeMistake("quorum", count, nodes.size());
    return await(replies -> ((List<?>) replies).stream().map(reply -> Json.as(replyType, reply)).toList(),
        "do", "quorum", "type", type, "body", body, "count", count);
  }

  /** The same for a majority. */
  <R> CompletableFuture<List<R>> quorum(String type, Object body, Class<R> replyType) {
    return quorum(type, body, replyType, majority);
  }

  /** A value on this node's disk. It is initial until it is set. */
  @SuppressWarnings("unchecked")
  <T> Durable<T> durable(String name, T initial) {
    if (initial == null || initial instanceof Collection || initial instanceof Map) {
      throw new NodeMistake("durable", name);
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
    return await(done -> null, "do", "sync");
  }

  CompletableFuture<Void> sleep(double ms) {
    return await(done -> null, "do", "sleep", "ms", ms);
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

  private final Map<String, BiFunction<Object, String, Object>> handlers = new HashMap<>();
  private final Map<String, Durable<?>> durables = new HashMap<>();
  private final Map<Long, Consumer<Object>> waiting = new HashMap<>();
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
    var all = new HashMap<Object, Node>();
    NodeSteps.run(input -> {
      if (input.get("event").equals("start")) {
        all.put(input.get("node"), new Node(input));
        setUp.accept(all.get(input.get("node")));
        refuseStaticState();
      }
      all.get(input.get("node")).step(input);
    });
  }

  private void step(Map<?, ?> input) {
    if (input.get("event").equals("done")) waiting.remove(input.get("id")).accept(input.get("value"));
    if (input.get("event").equals("message")) {
      Object result = handlers.get(input.get("type")).apply(input.get("body"), (String) input.get("from"));
      var origin = NodeSteps.origin;
      var reply = result instanceof CompletionStage<?> future ? future : CompletableFuture.completedFuture(result);
      reply.thenAccept(value -> emit("do", "reply", "id", input.get("id"), "value", value))
          // Another handler may have completed the future.
          .exceptionally(error -> NodeSteps.fail(error, origin.handler().equals(NodeSteps.origin.handler()) ? NodeSteps.origin : origin));
    }
    for (var end : ends) if (end.isCompletedExceptionally()) end.join();
    ends.removeIf(Stage::isDone);
  }

  private <R> CompletableFuture<R> await(Function<Object, R> read, Object... fields) {
    var done = new Stage<Object>();
    var origin = NodeSteps.origin.here();
    waiting.put(++lastId, value -> {
      NodeSteps.origin = origin;
      done.complete(value);
    });
    var numbered = new ArrayList<>(Arrays.asList(fields));
    Collections.addAll(numbered, "id", lastId);
    emit(numbered.toArray());
    return done.handle((value, never) -> read.apply(value));
  }

  /** Lockstep may refuse a receiver that is no node, and then needs the line. Finding a line is slow. */
  private Integer lineIfUnknown(String to) {
    return to != null && nodes.contains(to) ? null : NodeSteps.origin.here().line();
  }

  private static void emit(Object... fields) {
    NodeSteps.emit(fields);
  }

  /** A future that refuses to block, and to use other threads. */
  private final class Stage<T> extends CompletableFuture<T> {
    @Override public <U> CompletableFuture<U> newIncompleteFuture() {
      var next = new Stage<U>();
      ends.remove(this);
      ends.add(next);
      return next;
    }

    /** A future in a future may be meant, so it only gets a warning, unless it becomes a reply. */
    @Override public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> function) {
      var origin = NodeSteps.origin.here();
      return super.thenApply(value -> {
        U result = function.apply(value);
        if (result instanceof Future) {
          int line = origin.line();
          NodeSteps.nestedLines.put(result, line);
          System.out.println("Line " + line + ": thenApply does not wait for the future that its function returns. Use thenCompose");
        }
        return result;
      });
    }

    @Override public Executor defaultExecutor() {
      throw NodeSteps.refuse("async", "Async");
    }

    @Override public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
      throw NodeSteps.refuse("timeout", "orTimeout");
    }

    @Override public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
      throw NodeSteps.refuse("timeout", "completeOnTimeout");
    }

    @Override public T join() {
      return valueFor("join()");
    }

    @Override public T get() {
      return valueFor("get()");
    }

    @Override public T get(long timeout, TimeUnit unit) {
      return get();
    }

    private T valueFor(String method) {
      if (!isDone()) throw NodeSteps.refuse("blocks", method);
      return super.join();
    }
  }

  /** All nodes and runs share one JVM, so a static field would survive crashes. */
  private static void refuseStaticState() throws IllegalAccessException {
    for (Field field : Main.class.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) continue;
      field.setAccessible(true);
      if (Modifier.isFinal(field.getModifiers()) && !isContainer(field.get(null))) continue;
      throw new NodeMistake("static", field.getName());
    }
  }

  private static boolean isContainer(Object value) {
    if (value == null || value instanceof Comparator || value.getClass().isHidden()) return false;
    String name = value.getClass().getName();
    if (name.matches("java\\.util\\.(ImmutableCollections|regex\\.Pattern|logging).*")) return false;
    return value.getClass().isArray() || name.startsWith("java.util.");
  }
}
