/** Decrements the stock only if its version is unchanged: optimistic locking, without a retry. */
public class Version implements OrderService {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  public String buy(int buyer) {
    var stock = jdbc.queryForMap("select amount, version from stock where id = 1");
    if ((int) stock.get("amount") <= 0) throw new Refusal("sold out");
    // Of all buyers who read this version, one succeeds. The others fail even if items are left.
    int taken = jdbc.update(
        "update stock set amount = amount - 1, version = version + 1 where id = 1 and version = ?",
        stock.get("version"));
    if (taken == 0) throw new Refusal("busy");
    int paid = jdbc.update(
        "update account set balance = balance - 30 where buyer = ? and balance >= 30", buyer);
    if (paid == 0) throw new Refusal("no money");
    jdbc.update("insert into orders (buyer) values (?)", buyer);
    return "placed";
  }
}
