import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Compiles a design with its support in memory, and serves it: java -cp "lib/*" Start.java NAME.
 * Before Java 22, the launcher compiles only one file, and classes on disk could be out of date.
 */
public class Start extends ClassLoader {
  private final Map<String, ByteArrayOutputStream> classes = new HashMap<>();

  public static void main(String[] args) throws Exception {
    var loader = new Start();
    if (!loader.compile(args[0] + ".java", "support/Server.java")) System.exit(1);
    loader.loadClass("Server").getMethod("main", String[].class).invoke(null, (Object) args);
  }

  private boolean compile(String... paths) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    var disk = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
    var memory = new ForwardingJavaFileManager<JavaFileManager>(disk) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String name, JavaFileObject.Kind kind, FileObject source) {
        return new SimpleJavaFileObject(URI.create("memory:/" + name), kind) {
          @Override
          public OutputStream openOutputStream() {
            return classes.computeIfAbsent(name, key -> new ByteArrayOutputStream());
          }
        };
      }
    };
    var options = List.of("-g", "-proc:none", "-sourcepath", "support");
    var sources = disk.getJavaFileObjects(paths);
    return compiler.getTask(null, memory, null, options, null, sources).call();
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (!classes.containsKey(name)) throw new ClassNotFoundException(name);
    byte[] bytes = classes.get(name).toByteArray();
    return defineClass(name, bytes, 0, bytes.length);
  }
}
