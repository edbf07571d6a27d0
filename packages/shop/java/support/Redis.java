import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The Redis commands that the designs use, over a pool of connections. It never retries. */
public class Redis {
  /** Makes XREADGROUP return what this consumer has received before, but not acknowledged. */
  public static final String PENDING = "0";
  /** Makes XREADGROUP return what no consumer has received yet. */
  public static final String NEW = ">";

  private static final String XACKDEL = """
      redis.call('xack', KEYS[1], ARGV[1], ARGV[2])
      return redis.call('xdel', KEYS[1], ARGV[2])""";

  private final URI url;
  private final Deque<RedisConnection> idle = new ConcurrentLinkedDeque<>();

  Redis(URI url) {
    this.url = url;
  }

  public void set(String key, Object value) {
    call("SET", key, value);
  }

  public boolean setIfAbsent(String key, String value, Duration ttl) {
    return call("SET", key, value, "NX", "PX", ttl.toMillis()) != null;
  }

  public long incr(String key) {
    return (long) call("INCR", key);
  }

  public long decr(String key) {
    return (long) call("DECR", key);
  }

  public boolean sismember(String key, Object member) {
    return (long) call("SISMEMBER", key, member) == 1;
  }

  public Object eval(String script, List<String> keys, List<?> arguments) {
    var command = new ArrayList<Object>(List.of("EVAL", script, keys.size()));
    command.addAll(keys);
    command.addAll(arguments);
    return call(command.toArray());
  }

  public long xlen(String stream) {
    return (long) call("XLEN", stream);
  }

  /** Does not block. {@code from} is {@link #PENDING} or {@link #NEW}. */
  public List<Message> xreadGroup(String stream, String group, String consumer, String from) {
    // The reply is null, or [[stream, [[id, ["buyer", buyer]], ...]]].
    Object reply = call("XREADGROUP", "GROUP", group, consumer, "STREAMS", stream, from);
    if (reply == null) return List.of();
    var messages = new ArrayList<Message>();
    for (Object entry : (List<?>) at(at(reply, 0), 1)) {
      String buyer = (String) at(at(entry, 1), 1);
      messages.add(new Message((String) at(entry, 0), Integer.parseInt(buyer)));
    }
    return messages;
  }

  /** XACK and XDEL in one step, so that a stream holds exactly the work that is left. */
  public void xackdel(String stream, String group, String id) {
    eval(XACKDEL, List.of(stream), List.of(group, id));
  }

  /** If this throws, Redis may have executed the command. */
  Object call(Object... command) {
    try {
      RedisConnection connection = idle.poll();
      if (connection == null) connection = RedisConnection.open(url);
      Object reply = connection.call(command);
      idle.push(connection);
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Object at(Object array, int index) {
    return ((List<?>) array).get(index);
  }
}
