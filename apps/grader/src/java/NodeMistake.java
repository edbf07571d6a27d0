/** A mistake in Main. Lockstep has a sentence for each code, in which the text and the detail appear. */
@SuppressWarnings("serial")
final class NodeMistake extends RuntimeException {
  private static final Set<String> LIBRARY = Set.of(Node.class.getName(), NodeSteps.class.getName(),
      NodeMistake.class.getName(), Json.class.getName());
  private final String code;
  private final String text;
  private final String detail;
  private Integer line;

  NodeMistake(String code, Object text) {
    this(code, text, "");
  }

  NodeMistake(String code, Object text, Object detail) {
    super(code + ": " + text);
    this.code = code;
    this.text = String.valueOf(text);
    this.detail = String.valueOf(detail);
  }

  /** Blames this line, if it is not null. */
  NodeMistake at(Integer blamed) {
    line = blamed;
    return this;
  }

  /** The innermost line of Main in a stack trace. */
  static int lineOf(Throwable trace, int otherwise) {
    var stack = trace.getStackTrace();
    int own = ownFrameIn(stack);
    return own < 0 ? otherwise : stack[own].getLineNumber();
  }

  /** Why a step with this stack does not end. It is null if the step may still end. */
  static NodeMistake ofStuck(StackTraceElement[] stack, boolean isOverdue) {
    int own = ownFrameIn(stack);
    boolean blocks = own > 0 && stack[0].getMethodName().matches("(park|wait|sleep).*");
    if (!blocks && !isOverdue) return null;
    var mistake = blocks
        ? new NodeMistake("blocks", stack[own - 1].getClassName().replaceAll(".*\\.", "") + "." + stack[own - 1].getMethodName() + "()")
        : new NodeMistake("endless", "");
    mistake.setStackTrace(stack);
    return mistake;
  }

  /** The fields of the effect that reports an error. */
  static Object[] effectOf(Throwable error, NodeSteps.Origin origin) {
    for (int depth = 0; depth < 20 && isWrapper(error); depth++) error = error.getCause();
    var mistake = error instanceof NodeMistake known ? known : new NodeMistake(codeOf(error), error);
    int line = mistake.line != null ? mistake.line : lineOf(error, origin.line());
    return new Object[] {"do", "fail", "code", mistake.code, "text", clipped(mistake.text), "detail", clipped(mistake.detail),
        "line", line > 0 ? line : null, "handler", origin.handler()};
  }

  private static boolean isWrapper(Throwable error) {
    return error.getCause() != null && (error instanceof CompletionException || error instanceof ExecutionException
        || error.getCause() instanceof NodeMistake || error.getCause().toString().equals(error.getMessage()));
  }

  private static String codeOf(Throwable error) {
    if (error instanceof NullPointerException) return "null-pointer";
    if (error instanceof UnsupportedOperationException) return "immutable";
    if (error instanceof ConcurrentModificationException) return "modified";
    if (error instanceof StackOverflowError) return "recursion";
    if (error instanceof IllegalMonitorStateException) return "monitor";
    boolean isUntyped = String.valueOf(error.getMessage()).matches("class java\\.\\w+\\.(Long|LinkedHashMap) cannot be cast.*");
    return error instanceof ClassCastException && isUntyped ? "cast" : "threw";
  }

  private static String clipped(String text) {
    String brief = text.replaceAll(" \\(\\S+ (is|and \\S+ are) in .*", "").replaceAll("\\bjava\\.(lang|util)\\.(?=[A-Z])", "");
    return brief.substring(0, Math.min(brief.length(), 1_000));
  }

  /** The index of the innermost frame of Main within the step, or -1. */
  private static int ownFrameIn(StackTraceElement[] stack) {
    for (int at = 0; at < stack.length && !isServing(stack[at]); at++) {
      if (isOwn(stack[at].getClassName())) return at;
    }
    return -1;
  }

  private static boolean isServing(StackTraceElement frame) {
    return frame.getMethodName().equals("run") && frame.getClassName().equals(NodeSteps.class.getName());
  }

  private static boolean isOwn(String className) {
    int nested = className.indexOf('$');
    return !className.startsWith("java.") && !className.startsWith("jdk.") && !className.startsWith("sun.")
        && !LIBRARY.contains(nested < 0 ? className : className.substring(0, nested));
  }
}
