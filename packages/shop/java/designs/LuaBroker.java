import java.util.List;

/** Reserves the item in a Lua script, and then sends a message. Orders have a unique key. */
public class LuaBroker implements OrderService {
  static final String RESERVE = """
      if redis.call('sismember', KEYS[2], ARGV[1]) == 1 then return 'already ordered' end
      if tonumber(redis.call('get', KEYS[1])) <= 0 then return 'sold out' end
      redis.call('decr', KEYS[1])
      redis.call('sadd', KEYS[2], ARGV[1])
      return 'ok'""";

  @Autowired JdbcTemplate jdbc;
  @Autowired Redis redis;
  @Autowired Broker broker;
  @Autowired OrderService self;

  public String buy(int buyer) {
    Object reply = redis.eval(RESERVE, List.of("counter", "buyers"), List.of(buyer));
    if (!reply.equals("ok")) throw new Refusal(reply.toString());
    // A crash here leaves a reservation without a message.
    broker.send(buyer);
    return "placed";
  }

  @Scheduled
  public void consume() {
    for (Message message : broker.receive()) {
      try {
        self.createOrder(message.buyer());
      } catch (Refusal | DuplicateKeyException e) {
        System.out.println("No order for " + message + ": " + e.getMessage());
      }
      broker.acknowledge(message);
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
