/** Decrements with a conditional update, and relies on a unique key on orders(buyer). */
public class UniqueKey implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    int taken = jdbc.update("update stock set amount = amount - 1 where id = 1 and amount > 0");
    if (taken == 0) throw new Refusal("sold out");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    try {
      jdbc.update("insert into orders (buyer) values (?)", buyer);
    } catch (DuplicateKeyException e) {
      // The key refuses a second order, and the rollback returns its item and its money.
      throw new Refusal("already ordered");
    }
    return "placed";
  }
}
