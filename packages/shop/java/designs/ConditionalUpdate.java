/** Decrements the stock with an update that has the check as its condition. */
public class ConditionalUpdate implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    // The database checks and decrements in one step, under the row lock.
    int taken = jdbc.update("update stock set amount = amount - 1 where id = 1 and amount > 0");
    if (taken == 0) throw new Refusal("sold out");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
    return "placed";
  }
}
