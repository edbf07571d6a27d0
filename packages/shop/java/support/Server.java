import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.Executors;

/** Serves the design whose class the argument names. Its addresses come from the environment. */
public class Server {
  private interface Handler {
    /** {@code rest} is what follows the route in the path. */
    String handle(String rest) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    var database = new Database(
        System.getenv("SPRING_DATASOURCE_URL"),
        System.getenv("SPRING_DATASOURCE_USERNAME"),
        System.getenv("SPRING_DATASOURCE_PASSWORD"));
    var redis = new Redis(URI.create(System.getenv("REDIS_URL")));
    var design = Class.forName(args[0]).asSubclass(OrderService.class);
    var sale = new Sale(new Container(design, database, redis), new JdbcTemplate(database), redis);

    // Otherwise each response's body waits 40 ms for the acknowledgement of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    int port = Integer.parseInt(System.getenv("PORT"));
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    route(server, "/buy/", buyer -> sale.buy(Integer.parseInt(buyer)));
    route(server, "/jobs", rest -> sale.runJobs());
    route(server, "/restart-redis/", counter -> sale.restartRedis(Integer.parseInt(counter)));
    route(server, "/expire-lock", rest -> sale.expireLock());
    route(server, "/audit", rest -> sale.audit());
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }

  /** Every answer has the status 200, also a refusal. An error has 500. */
  private static void route(HttpServer server, String route, Handler handler) {
    server.createContext(route, exchange -> {
      int status = 200;
      String text;
      try {
        text = handler.handle(exchange.getRequestURI().getPath().substring(route.length()));
      } catch (Exception e) {
        e.printStackTrace();
        status = 500;
        text = e.toString();
      }
      byte[] body = text.getBytes(UTF_8);
      try (exchange) {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
      }
    });
  }
}
