import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Holds a Redis lock around the transaction. */
public class RedisLock implements OrderService {
  static final String UNLOCK = """
      if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end
      return 0""";

  @Autowired JdbcTemplate jdbc;
  @Autowired Redis redis;
  @Autowired OrderService self;

  public String buy(int buyer) {
    String owner = UUID.randomUUID().toString();
    // The lock can expire or be lost while its owner works, and the database will not notice.
    if (!redis.setIfAbsent("lock", owner, Duration.ofSeconds(30))) throw new Refusal("busy");
    try {
      self.createOrder(buyer);
      return "placed";
    } finally {
      redis.eval(UNLOCK, List.of("lock"), List.of(owner));
    }
  }

  @Transactional
  public void createOrder(int buyer) {
    int amount = jdbc.queryForObject("select amount from stock where id = 1", Integer.class);
    if (amount <= 0) throw new Refusal("sold out");
    jdbc.update("update stock set amount = amount - 1 where id = 1");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
  }
}
