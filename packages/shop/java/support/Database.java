import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A connection pool and a transaction manager. As in Spring, a transaction binds its connection to
 * the thread, which is how {@link JdbcTemplate} finds it.
 */
class Database {
  interface Work<T, E extends Exception> {
    T run(Connection connection) throws SQLException, E;
  }

  private final String url;
  private final String user;
  private final String password;
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final ThreadLocal<Connection> transaction = new ThreadLocal<>();

  /** Connects at once, so that the service fails at its start if the database is out of reach. */
  Database(String url, String user, String password) throws SQLException {
    // From version 3 on, MariaDB's driver takes only URLs with its own name.
    boolean isMariaDb = DriverManager.drivers()
        .anyMatch(driver -> driver.getClass().getName().startsWith("org.mariadb."));
    this.url = isMariaDb ? url.replace("jdbc:mysql:", "jdbc:mariadb:") : url;
    this.user = user;
    this.password = password;
    idle.push(borrow());
  }

  /** Joins the thread's transaction or begins one, like Spring's propagation REQUIRED. */
  <T> T inTransaction(Callable<T> body) throws Exception {
    if (transaction.get() != null) return body.call();
    return withConnection(connection -> {
      connection.setAutoCommit(false);
      transaction.set(connection);
      try {
        T result = body.call();
        connection.commit();
        return result;
      } catch (Exception | Error e) {
        connection.rollback();
        throw e;
      } finally {
        transaction.remove();
        if (!connection.isClosed()) connection.setAutoCommit(true);
      }
    });
  }

  /** Outside of a transaction, each statement commits by itself. */
  <T, E extends Exception> T withConnection(Work<T, E> work) throws SQLException, E {
    if (transaction.get() != null) return work.run(transaction.get());
    Connection connection = borrow();
    try {
      return work.run(connection);
    } finally {
      idle.push(connection);
    }
  }

  private Connection borrow() throws SQLException {
    for (Connection connection = idle.poll(); connection != null; connection = idle.poll()) {
      if (connection.isValid(0)) return connection;
      connection.close();
    }
    return DriverManager.getConnection(url, user, password);
  }
}
