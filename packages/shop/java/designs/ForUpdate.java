/** Locks the row of the stock as it reads it: pessimistic locking. */
public class ForUpdate implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    // Other buyers wait here until this transaction ends.
    int amount = jdbc.queryForObject(
        "select amount from stock where id = 1 for update", Integer.class);
    if (amount <= 0) throw new Refusal("sold out");
    jdbc.update("update stock set amount = amount - 1 where id = 1");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
    return "placed";
  }
}
