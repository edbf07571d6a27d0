import java.util.ArrayList;
import java.util.List;

/**
 * Stands for a message broker such as RocketMQ, which delivers at least once. It is a Redis stream,
 * because {@code lockstep race} orders no brokers. No script of a design can write to it, and it
 * keeps its messages when Redis loses its data.
 */
public class Broker {
  private final Redis redis;

  Broker(Redis redis) {
    this.redis = redis;
  }

  public void send(int buyer) {
    redis.call("XADD", "broker", "*", "buyer", buyer);
  }

  /** The messages that were never acknowledged, and then the new ones. */
  public List<Message> receive() {
    var messages = new ArrayList<>(redis.xreadGroup("broker", "shop", "consumer", Redis.PENDING));
    messages.addAll(redis.xreadGroup("broker", "shop", "consumer", Redis.NEW));
    return messages;
  }

  public void acknowledge(Message message) {
    redis.xackdel("broker", "shop", message.id());
  }
}
