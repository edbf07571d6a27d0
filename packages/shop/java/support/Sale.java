import java.util.List;

/**
 * The world around a design: its buyers, the passing of time, and a restart of Redis. An invariant
 * sees only the database, so each answer is written to the table answers, which no design reads.
 */
class Sale {
  /** A buyer with money, who comes when everything else is over. */
  private static final int LATECOMER = 9;

  private static final String RESTART = """
      redis.call('del', KEYS[1], KEYS[2], KEYS[3])
      redis.call('xgroup', 'create', KEYS[3], 'shop', '0', 'mkstream')
      redis.call('set', KEYS[4], ARGV[1])
      return redis.call('incr', KEYS[5])""";

  private final Container container;
  private final JdbcTemplate jdbc;
  private final Redis redis;

  Sale(Container container, JdbcTemplate jdbc, Redis redis) {
    this.container = container;
    this.jdbc = jdbc;
    this.redis = redis;
  }

  String buy(int buyer) {
    String answer;
    try {
      answer = container.service.buy(buyer);
    } catch (Refusal refusal) {
      answer = refusal.getMessage();
    }
    record(buyer, "buy", answer);
    return answer;
  }

  String runJobs() throws Exception {
    container.runJobs();
    return "done";
  }

  /**
   * Leaves what Redis has after a restart from a snapshot that was made before the sale. It also
   * counts the restarts, because a search doubts a request that never changes anything.
   */
  String restartRedis(int counter) {
    List<String> keys = List.of("lock", "buyers", "queue", "counter", "restarts");
    redis.eval(RESTART, keys, List.of(counter));
    return "restarted";
  }

  /** Spares the wait for the TTL of a lock whose owner has died. */
  String expireLock() {
    redis.call("DEL", "lock");
    return "expired";
  }

  /** Brings the sale to rest, offers what is left to the latecomer, and names the broken rules. */
  String audit() throws Exception {
    container.runJobs();
    // They poll first: once the latecomer has the last item, every poll ends with "sold out".
    String queued = "select distinct buyer from answers where answer = 'queued'";
    for (int buyer : jdbc.queryForList(queued, Integer.class)) {
      record(buyer, "poll", container.service.result(buyer));
    }
    if (jdbc.queryForObject("select amount from stock where id = 1", Integer.class) > 0) {
      buy(LATECOMER);
      container.runJobs();
    }
    var broken = jdbc.queryForList("select name from rules where not holds", String.class);
    return broken.isEmpty() ? "all rules hold" : "violated: " + String.join(", ", broken);
  }

  private void record(int buyer, String request, String answer) {
    jdbc.update("insert into answers values (?, ?, ?)", buyer, request, answer);
  }
}
