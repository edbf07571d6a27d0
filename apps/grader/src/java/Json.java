/** Converts between JSON and records. */
final class Json {
  private static final Set<Class<?>> READABLE = Set.of(int.class, Integer.class, long.class, Long.class, double.class,
      Double.class, boolean.class, Boolean.class, String.class, Void.class, List.class, Set.class, Map.class);
  private static final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
  private final String text;
  private int at;

  /** The input comes from Lockstep, so it is valid and has no spaces between tokens. */
  Json(String text) {
    this.text = text;
  }

  Object next() {
    char first = text.charAt(at++);
    if (first == '"') return string();
    if (first == '[' || first == '{') {
      var list = new ArrayList<Object>();
      var map = new LinkedHashMap<Object, Object>();
      while (text.charAt(at) != ']' && text.charAt(at) != '}') {
        if (text.charAt(at) == ',') at++;
        Object item = next();
        if (first == '[') list.add(item);
        else {
          at++;
          map.put(item, next());
        }
      }
      at++;
      return first == '[' ? list : map;
    }
    int start = at - 1;
    while (",]}".indexOf(text.charAt(at)) < 0) at++;
    String word = text.substring(start, at);
    if (first == 'n') return null;
    if (first == 't' || first == 'f') return first == 't';
    if (word.contains(".") || word.contains("e")) return Double.valueOf(word);
    return Long.valueOf(word);
  }

  private String string() {
    var string = new StringBuilder();
    for (char c; (c = text.charAt(at++)) != '"'; string.append(c)) {
      if (c != '\\') continue;
      c = text.charAt(at++);
      if (c == 'u') c = (char) Integer.parseInt(text, at, at += 4, 16);
      else c = "\"\\\b\f\n\r\t".charAt("\"\\bfnrt".indexOf(c));
    }
    return string.toString();
  }

  /** Maps and sets are sorted, because their own order may differ between two JVMs. */
  static String text(Object value) {
    if (value instanceof Future) throw new NodeMistake("nested-future", "CompletableFuture").at(NodeSteps.nestedLines.get(value));
    if (value instanceof Number number && !isPortable(number)) throw new NodeMistake("number", number);
    if (value == null || value instanceof Number || value instanceof Boolean) return String.valueOf(value);
    if (value instanceof Enum<?> constant) return text(constant.name());
    if (value instanceof String string) {
      var quoted = new StringBuilder("\"");
      for (char c : string.toCharArray()) {
        if (c < ' ' || c == '"' || c == '\\') quoted.append(String.format("\\u%04x", (int) c));
        else quoted.append(c);
      }
      return quoted.append('"').toString();
    }
    var parts = new ArrayList<String>();
    if (value instanceof Collection<?> items) for (Object item : items) parts.add(text(item));
    else if (value instanceof Map<?, ?> map) map.forEach((key, item) -> parts.add(text(key(key)) + ":" + text(item)));
    else for (var part : componentsOf(value.getClass())) parts.add(text(part.getName()) + ":" + text(read(part, value)));
    if (value instanceof Set || value instanceof Map) Collections.sort(parts);
    return value instanceof Collection ? "[" + String.join(",", parts) + "]" : "{" + String.join(",", parts) + "}";
  }

  /** Lockstep reads each number as a double. */
  private static boolean isPortable(Number number) {
    if (number instanceof Double || number instanceof Float) return Double.isFinite(number.doubleValue());
    return Math.abs(number.doubleValue()) < 0x1p53;
  }

  @SuppressWarnings("unchecked")
  static <T> T as(Class<T> type, Object json) {
    return (T) convert(type, json, type.getSimpleName());
  }

  /** The place names the class, or the field of a record, for an error. */
  private static Object convert(Type type, Object json, String place) {
    if (!(type instanceof Class || type instanceof ParameterizedType)) throw new NodeMistake("not-record", type.getTypeName());
    var raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : null;
    Type item = arguments == null ? Object.class : arguments[arguments.length - 1];
    if (raw == Object.class || json == null && !raw.isPrimitive()) return json;
    if (json instanceof Long number && (raw == int.class || raw == Integer.class)) {
      if (number != number.intValue()) throw new NodeMistake("int", number, place);
      return number.intValue();
    }
    if (json instanceof Long && (raw == long.class || raw == Long.class)) return json;
    if (json instanceof Number number && (raw == double.class || raw == Double.class)) return number.doubleValue();
    if (json instanceof Boolean && (raw == boolean.class || raw == Boolean.class)) return json;
    if (json instanceof String && raw == String.class) return json;
    if (raw.isEnum()) for (Object one : raw.getEnumConstants()) if (((Enum<?>) one).name().equals(json)) return one;
    if (json instanceof List<?> list && (raw == List.class || raw == Set.class)) {
      Collection<Object> items = raw == List.class ? new ArrayList<>() : new LinkedHashSet<>();
      for (Object one : list) items.add(convert(item, one, place));
      return items;
    }
    if (json instanceof Map<?, ?> map && raw == Map.class) {
      if (arguments != null && arguments[0] instanceof Class<?> key && !key.isAssignableFrom(String.class) && !map.isEmpty()) {
        throw new NodeMistake("map-key", key.getSimpleName());
      }
      var items = new LinkedHashMap<Object, Object>();
      map.forEach((key, one) -> items.put(key, convert(item, one, place)));
      return items;
    }
    if (json instanceof Map<?, ?> map && raw.isRecord()) return record(raw, map);
    if (json == null) throw new NodeMistake("null", raw.getSimpleName(), place);
    if (!raw.isRecord() && !raw.isEnum() && !READABLE.contains(raw)) throw new NodeMistake("not-record", raw.getSimpleName());
    throw new NodeMistake("wrong-class", described(json), place.equals(raw.getSimpleName()) ? place : raw.getSimpleName() + " " + place);
  }

  /** A value as Java would print it, with quotes around a string. */
  private static String described(Object json) {
    return json instanceof String ? text(json) : String.valueOf(json);
  }

  private static Object record(Class<?> type, Map<?, ?> json) {
    var parts = componentsOf(type);
    var types = new Class<?>[parts.length];
    var values = new Object[parts.length];
    for (int at = 0; at < parts.length; at++) {
      String name = parts[at].getName();
      if (!json.containsKey(name)) throw new NodeMistake("missing-field", type.getSimpleName() + "." + name, json);
      types[at] = parts[at].getType();
      values[at] = convert(parts[at].getGenericType(), json.get(name), type.getSimpleName() + "." + name);
    }
    try {
      var constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException error) {
      throw new CompletionException(error.getCause() == null ? error : error.getCause());
    }
  }

  private static RecordComponent[] componentsOf(Class<?> type) {
    if (!type.isRecord()) throw new NodeMistake("not-record", type.getSimpleName().isEmpty() ? type.getName() : type.getSimpleName());
    return components.computeIfAbsent(type, Class::getRecordComponents);
  }

  private static String key(Object key) {
    if (key instanceof String string) return string;
    throw new NodeMistake("map-key", key == null ? null : key.getClass().getSimpleName());
  }

  private static Object read(RecordComponent part, Object record) {
    try {
      part.getAccessor().setAccessible(true);
      return part.getAccessor().invoke(record);
    } catch (ReflectiveOperationException error) {
      throw new CompletionException(error);
    }
  }
}
