import javax.tools.ToolProvider;

/** Compiles each file into its own folder. One JVM does that many times faster than one for each file. */
public class Compile {
  public static void main(String[] files) {
    for (String file : files) {
      if (ToolProvider.getSystemJavaCompiler().run(null, null, null, "-encoding", "UTF-8", "-proc:none", file) != 0) System.exit(1);
    }
  }
}
