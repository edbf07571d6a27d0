/** What a design offers. A JDK proxy intercepts only the methods of an interface. */
public interface OrderService {
  /** Returns "placed" or "queued", or throws a {@link Refusal}. */
  String buy(int buyer);

  /** The transaction, in a design that does more outside of it. */
  default void createOrder(int buyer) {
    throw new UnsupportedOperationException("This design creates its orders in buy");
  }

  /** What a buyer who was told "queued" learns by polling. */
  default String result(int buyer) {
    throw new UnsupportedOperationException("This design never answers 'queued'");
  }
}
