/** Reads the stock, and decrements it if an item is left. */
public class CheckThenDecrement implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    int amount = jdbc.queryForObject("select amount from stock where id = 1", Integer.class);
    if (amount <= 0) throw new Refusal("sold out");
    // Another buyer may have taken the item since the select, which locks nothing.
    jdbc.update("update stock set amount = amount - 1 where id = 1");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
    return "placed";
  }
}
