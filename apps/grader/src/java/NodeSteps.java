/** Speaks the stepped protocol: it reads an input, runs a step, and prints the effects, the log and the first error. */
final class NodeSteps {
  interface Step {
    void run(Map<?, ?> input) throws Exception;
  }

  /** The handler that a step belongs to, if any, and the call to blame if an error's stack has no line of Main. */
  record Origin(String handler, int handlerLine, Throwable call) {
    static final Origin NONE = new Origin(null, 0, null);

    Origin here() {
      return new Origin(handler, handlerLine, new Throwable());
    }

    int line() {
      return call == null ? handlerLine : NodeMistake.lineOf(call, handlerLine);
    }
  }

  private static final int LOG_BYTES_MAX = 60_000;
  private static final int TICK_MS = 20;
  private static final int STEP_TICKS_MAX = 350;
  private static final Thread MAIN = Thread.currentThread();
  private static final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
  private static final OutputStream out = new FileOutputStream(FileDescriptor.out);
  private static final StringBuilder effects = new StringBuilder();
  private static final ByteArrayOutputStream log = new ByteArrayOutputStream() {
    @Override public synchronized void write(byte[] bytes, int from, int length) {
      super.write(bytes, from, Math.max(0, Math.min(length, LOG_BYTES_MAX - count)));
    }
  };
  /** The line of the thenApply that returned each future. */
  static final Map<Object, Integer> nestedLines = new WeakHashMap<>();
  static volatile Origin origin = Origin.NONE;
  /** The number of the step that is running, or 0. */
  private static volatile long running;
  /** The effect that reports this step's first error. */
  private static String failure;

  static void run(Step step) throws IOException {
    System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
    System.setErr(System.out);
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error, origin));
    var watchdog = new Thread(NodeSteps::watch);
    watchdog.setDaemon(true);
    watchdog.start();
    long steps = 0;
    for (String line; (line = in.readLine()) != null; ) {
      origin = Origin.NONE;
      running = ++steps;
      try {
        step.run((Map<?, ?>) new Json(line).next());
      } catch (Throwable error) {
        fail(error, origin);
      }
      endStep();
    }
  }

  static void emit(Object... fields) {
    if (Thread.currentThread() != MAIN) throw refuse("thread", Thread.currentThread().getName());
    for (int at = 0; at < fields.length; at += 2) {
      if (fields[at + 1] == null && List.of("to", "type", "name").contains(fields[at])) {
        throw new NullPointerException("The argument '" + fields[at] + "' is null");
      }
    }
    effects.append(lineOf(fields));
  }

  /** Fails the step, even if Main catches the exception that this returns. */
  static NodeMistake refuse(String code, String text) {
    var mistake = new NodeMistake(code, text);
    fail(mistake, origin);
    return mistake;
  }

  static synchronized Void fail(Throwable error, Origin where) {
    if (failure == null) failure = lineOf(NodeMistake.effectOf(error, where));
    return null;
  }

  private static synchronized void endStep() throws IOException {
    running = 0;
    var lines = new StringBuilder();
    if (log.size() > 0) log.toString(StandardCharsets.UTF_8).lines().limit(200).forEach(text -> lines.append(lineOf("do", "log", "text", text)));
    lines.append(failure == null ? effects : failure).append('\n');
    out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
    log.reset();
    effects.setLength(0);
    failure = null;
  }

  private static String lineOf(Object... fields) {
    var effect = new HashMap<Object, Object>();
    for (int at = 0; at < fields.length; at += 2) if (fields[at + 1] != null) effect.put(fields[at], fields[at + 1]);
    return Json.text(effect) + "\n";
  }

  /** Looks for a step that waits or does not end. It counts ticks, so that a suspended machine causes no error. */
  private static void watch() {
    long before = 0;
    for (int ticks = 0; ; ticks++) {
      java.util.concurrent.locks.LockSupport.parkNanos(TICK_MS * 1_000_000L);
      long step = running;
      if (step != before) ticks = 0;
      before = step;
      boolean isWaiting = MAIN.getState() == Thread.State.WAITING || MAIN.getState() == Thread.State.TIMED_WAITING;
      if (step == 0 || !isWaiting && ticks < STEP_TICKS_MAX) continue;
      var mistake = NodeMistake.ofStuck(MAIN.getStackTrace(), ticks >= STEP_TICKS_MAX);
      if (mistake != null) takeOver(step, mistake);
    }
  }

  /** Answers this and all later inputs with the mistake. It keeps the lock, so the main thread cannot end its step. */
  private static synchronized void takeOver(long step, NodeMistake mistake) {
    if (running != step) return;
    try {
      do {
        fail(mistake, origin);
        endStep();
      } while (in.readLine() != null);
    } catch (IOException closed) {
      // The grader has ended.
    }
    Runtime.getRuntime().halt(1);
  }
}
