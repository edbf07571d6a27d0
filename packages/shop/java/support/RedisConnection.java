import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** One connection that speaks RESP2, the protocol of Redis. It closes itself after any error. */
class RedisConnection {
  private final Socket socket;
  private final DataInputStream input;

  private RedisConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  /** The URL is redis://[[user]:password@]host:port[/database]. */
  static RedisConnection open(URI url) throws IOException {
    var connection = new RedisConnection(new Socket(url.getHost(), url.getPort()));
    if (url.getUserInfo() != null) {
      String[] login = url.getUserInfo().split(":", 2);
      connection.call("AUTH", login[0].isEmpty() ? "default" : login[0], login[login.length - 1]);
    }
    if (url.getPath().length() > 1) connection.call("SELECT", url.getPath().substring(1));
    return connection;
  }

  /** Returns a String, a Long, a List of replies, or null. */
  Object call(Object... command) throws IOException {
    var request = new StringBuilder("*" + command.length + "\r\n");
    for (Object word : command) {
      request.append("$" + word.toString().getBytes(UTF_8).length + "\r\n" + word + "\r\n");
    }
    try {
      socket.getOutputStream().write(request.toString().getBytes(UTF_8));
      return readReply();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private Object readReply() throws IOException {
    byte type = input.readByte();
    String line = readLine();
    return switch (type) {
      case '+' -> line;
      case ':' -> Long.valueOf(line);
      case '$' -> line.equals("-1") ? null : readString(Integer.parseInt(line));
      case '*' -> line.equals("-1") ? null : readArray(Integer.parseInt(line));
      default -> throw new IOException("Redis replied: " + line);
    };
  }

  private String readString(int length) throws IOException {
    byte[] bytes = new byte[length];
    input.readFully(bytes);
    readLine();
    return new String(bytes, UTF_8);
  }

  private List<Object> readArray(int length) throws IOException {
    var replies = new ArrayList<Object>();
    while (replies.size() < length) replies.add(readReply());
    return replies;
  }

  private String readLine() throws IOException {
    var line = new StringBuilder();
    for (byte next = input.readByte(); next != '\n'; next = input.readByte()) {
      if (next != '\r') line.append((char) next);
    }
    return line.toString();
  }
}
