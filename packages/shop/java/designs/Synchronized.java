/** Checks and decrements inside synchronized, which surrounds the transaction. */
public class Synchronized implements OrderService {
  @Autowired JdbcTemplate jdbc;
  @Autowired OrderService self;

  public String buy(int buyer) {
    // Each process has its own monitor, so this does not exclude the other replica.
    synchronized (this) {
      self.createOrder(buyer);
    }
    return "placed";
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
