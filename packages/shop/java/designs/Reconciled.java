import java.util.List;

/** Queues the order in a Lua script, and reconciles the counter. Orders have a unique key. */
public class Reconciled implements OrderService {
  static final String RESERVE = """
      if redis.call('sismember', KEYS[2], ARGV[1]) == 1 then return 'already ordered' end
      if tonumber(redis.call('get', KEYS[1])) <= 0 then return 'sold out' end
      redis.call('decr', KEYS[1])
      redis.call('sadd', KEYS[2], ARGV[1])
      redis.call('xadd', KEYS[3], '*', 'buyer', ARGV[1])
      return 'ok'""";

  @Autowired JdbcTemplate jdbc;
  @Autowired Redis redis;
  @Autowired OrderService self;

  public String buy(int buyer) {
    Object reply = redis.eval(RESERVE, List.of("counter", "buyers", "queue"), List.of(buyer));
    if (reply.equals("sold out")) throw new Refusal("sold out");
    // A second click polls too, because the first one may still fail.
    return "queued";
  }

  @Scheduled
  public void consume() {
    for (String from : List.of(Redis.PENDING, Redis.NEW)) {
      for (Message message : redis.xreadGroup("queue", "shop", "consumer", from)) {
        try {
          self.createOrder(message.buyer());
        } catch (Refusal | DuplicateKeyException e) {
          System.out.println("No order for " + message + ": " + e.getMessage());
        }
        redis.xackdel("queue", "shop", message.id());
      }
    }
  }

  @Scheduled
  public void reconcile() {
    if (redis.xlen("queue") > 0) return;
    // The database decides. A counter that is wrong for a while cannot oversell.
    redis.set("counter", number("select amount from stock where id = 1"));
  }

  @Transactional
  public void createOrder(int buyer) {
    int taken = jdbc.update("update stock set amount = amount - 1 where id = 1 and amount > 0");
    if (taken == 0) throw new Refusal("sold out");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
  }

  @Transactional
  public String result(int buyer) {
    if (number("select count(*) from orders where buyer = ?", buyer) > 0) return "placed";
    if (number("select amount from stock where id = 1") <= 0) return "sold out";
    if (number("select balance from account where buyer = ?", buyer) < 30) return "no money";
    return redis.sismember("buyers", buyer) ? "queued" : "unknown, try again";
  }

  private int number(String sql, Object... arguments) {
    return jdbc.queryForObject(sql, Integer.class, arguments);
  }
}
