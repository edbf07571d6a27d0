/** Decrements a counter in Redis and queues the order. The table orders has a unique key. */
public class CounterQueue implements OrderService {
  @Autowired JdbcTemplate jdbc;
  @Autowired Redis redis;
  @Autowired Broker broker;
  @Autowired OrderService self;

  public String buy(int buyer) {
    // If no order follows this decrement, nothing gives the item back to the counter.
    if (redis.decr("counter") < 0) {
      redis.incr("counter");
      throw new Refusal("sold out");
    }
    broker.send(buyer);
    return "queued";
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

  @Transactional
  public String result(int buyer) {
    if (number("select count(*) from orders where buyer = ?", buyer) > 0) return "placed";
    if (number("select amount from stock where id = 1") <= 0) return "sold out";
    if (number("select balance from account where buyer = ?", buyer) < 30) return "no money";
    return "queued";
  }

  private int number(String sql, Object... arguments) {
    return jdbc.queryForObject(sql, Integer.class, arguments);
  }
}
