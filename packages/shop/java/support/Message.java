/** An entry of a stream, which asks for a buyer's order. */
public record Message(String id, int buyer) {}
