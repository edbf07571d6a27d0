/** Looks for the buyer's order, and then decrements with a conditional update. */
public class LookForOrder implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    // Two requests of one buyer can both count 0, because neither has inserted yet.
    int orders = jdbc.queryForObject(
        "select count(*) from orders where buyer = ?", Integer.class, buyer);
    if (orders > 0) throw new Refusal("already ordered");
    int taken = jdbc.update("update stock set amount = amount - 1 where id = 1 and amount > 0");
    if (taken == 0) throw new Refusal("sold out");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
    return "placed";
  }
}
