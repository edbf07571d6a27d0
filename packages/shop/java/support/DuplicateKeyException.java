import java.sql.SQLException;

/** A unique key refused a row. */
public class DuplicateKeyException extends RuntimeException {
  private static final long serialVersionUID = 1;

  DuplicateKeyException(SQLException cause) {
    super(cause.getMessage(), cause);
  }
}
