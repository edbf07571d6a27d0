import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The methods of Spring's JdbcTemplate that the designs use. */
public class JdbcTemplate {
  /** MySQL's error ER_DUP_ENTRY. */
  private static final int DUPLICATE_ENTRY = 1062;

  private interface Execution<T> {
    T run(PreparedStatement statement) throws SQLException;
  }

  private interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  private final Database database;

  JdbcTemplate(Database database) {
    this.database = database;
  }

  /** Returns the number of rows that the statement matched. */
  public int update(String sql, Object... arguments) {
    return execute(sql, arguments, PreparedStatement::executeUpdate);
  }

  public <T> List<T> queryForList(String sql, Class<T> type, Object... arguments) {
    return query(sql, arguments, row -> row.getObject(1, type));
  }

  public <T> T queryForObject(String sql, Class<T> type, Object... arguments) {
    return single(queryForList(sql, type, arguments));
  }

  public Map<String, Object> queryForMap(String sql, Object... arguments) {
    return single(query(sql, arguments, row -> {
      var columns = new LinkedHashMap<String, Object>();
      for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
        columns.put(row.getMetaData().getColumnLabel(column), row.getObject(column));
      }
      return columns;
    }));
  }

  private <T> List<T> query(String sql, Object[] arguments, RowMapper<T> mapper) {
    return execute(sql, arguments, statement -> {
      var results = new ArrayList<T>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) results.add(mapper.map(rows));
      }
      return results;
    });
  }

  private <T> T execute(String sql, Object[] arguments, Execution<T> execution) {
    try {
      return database.withConnection(connection -> {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
          for (int i = 0; i < arguments.length; i++) statement.setObject(i + 1, arguments[i]);
          return execution.run(statement);
        }
      });
    } catch (SQLException e) {
      if (e.getErrorCode() == DUPLICATE_ENTRY) throw new DuplicateKeyException(e);
      throw new IllegalStateException(sql + " failed", e);
    }
  }

  private static <T> T single(List<T> rows) {
    if (rows.size() != 1) throw new IllegalStateException("Expected one row, got " + rows.size());
    return rows.get(0);
  }
}
