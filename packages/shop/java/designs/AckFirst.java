import java.util.List;

/** Queues the order in a Lua script. The consumer acknowledges before its transaction. */
public class AckFirst implements OrderService {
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
    if (!reply.equals("ok")) throw new Refusal(reply.toString());
    return "placed";
  }

  @Scheduled
  public void consume() {
    for (String from : List.of(Redis.PENDING, Redis.NEW)) {
      for (Message message : redis.xreadGroup("queue", "shop", "consumer", from)) {
        // If the transaction fails after this, the message is never delivered again.
        redis.xackdel("queue", "shop", message.id());
        try {
          self.createOrder(message.buyer());
        } catch (Refusal | DuplicateKeyException e) {
          System.out.println("No order for " + message + ": " + e.getMessage());
        }
      }
    }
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
}
