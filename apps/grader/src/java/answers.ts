/** The starter and the solution of each protocol challenge in Java, as the members of the class `Main`. */
interface JavaAnswers {
  readonly starter: string
  readonly solution: string
}

const atMostOnce: JavaAnswers = {
  starter: `
  record Increment(String client, int seq) {}

  Main(Node self) {
    var count = self.durable("count", 0);

    self.on("Increment", Increment.class, request -> {
      count.set(count.get() + 1);
      return count.get();
    });
  }`,
  solution: `
  record Increment(String client, int seq) {}
  record Last(int seq, int count) {}
  record State(int count, Map<String, Last> last) {}

  Main(Node self) {
    var state = self.durable("state", new State(0, Map.of()));

    self.on("Increment", Increment.class, request -> {
      var last = new HashMap<>(state.get().last());
      if (request.seq() > last.getOrDefault(request.client(), new Last(0, 0)).seq()) {
        int count = state.get().count() + 1;
        last.put(request.client(), new Last(request.seq(), count));
        state.set(new State(count, last));
      }
      int answer = last.get(request.client()).count();
      return self.sync().thenApply(synced -> answer);
    });
  }`,
}

const uniqueIds: JavaAnswers = {
  starter: `
  int issued = 0;

  Main(Node self) {
    self.on("Next", () -> issued++);
  }`,
  solution: `
  Main(Node self) {
    var issued = self.durable("issued", 0);

    self.on("Next", () -> {
      int number = issued.get();
      issued.set(number + 1);
      return self.sync().thenApply(synced -> number * self.nodes.size() + self.nodes.indexOf(self.id));
    });
  }`,
}

const broadcastStarter = `
  record Broadcast(String value) {}

  final List<String> delivered = new ArrayList<>();

  Main(Node self) {
    self.on("Broadcast", Broadcast.class, request -> {
      if (!delivered.contains(request.value())) delivered.add(request.value());
      self.show("delivered", delivered);
      return null;
    });
    self.on("Read", () -> delivered);
  }`

const reliableBroadcast: JavaAnswers = {
  starter: broadcastStarter,
  solution: `
  record Broadcast(String value) {}
  record Values(Set<String> all) {}

  Main(Node self) {
    var delivered = self.durable("delivered", new Values(Set.of()));
    Function<Set<String>, Object> deliver = values -> {
      var all = new HashSet<>(delivered.get().all());
      if (all.addAll(values)) delivered.set(new Values(all));
      return self.sync();
    };

    self.on("Broadcast", Broadcast.class, request -> deliver.apply(Set.of(request.value())));
    self.on("Read", () -> delivered.get().all());
    self.on("Gossip", Values.class, theirs -> deliver.apply(theirs.all()));
    self.every(300, () -> self.peers.forEach(peer -> self.send(peer, "Gossip", delivered.get())));
  }`,
}

const growOnlyCounter: JavaAnswers = {
  starter: `
  record Add(int amount) {}

  Main(Node self) {
    var count = self.durable("count", 0);

    self.on("Add", Add.class, request -> {
      count.set(count.get() + request.amount());
      return self.sync();
    });
    self.on("Read", () -> count.get());
  }`,
  solution: `
  record Add(int amount) {}
  record Counts(Map<String, Integer> byNode) {}

  Main(Node self) {
    var counts = self.durable("counts", new Counts(Map.of()));

    self.on("Add", Add.class, request -> {
      var next = new HashMap<>(counts.get().byNode());
      next.merge(self.id, request.amount(), Integer::sum);
      counts.set(new Counts(next));
      return self.sync();
    });
    self.on("Read", () -> counts.get().byNode().values().stream().reduce(0, Integer::sum));
    self.on("Merge", Counts.class, theirs -> {
      var next = new HashMap<>(counts.get().byNode());
      theirs.byNode().forEach((node, count) -> next.merge(node, count, Math::max));
      if (!next.equals(counts.get().byNode())) counts.set(new Counts(next));
      return null;
    });
    self.every(300, () -> {
      var synced = counts.get();
      self.sync().thenRun(() -> self.peers.forEach(peer -> self.send(peer, "Merge", synced)));
    });
  }`,
}

const causalDelivery: JavaAnswers = {
  starter: broadcastStarter,
  solution: `
  record Broadcast(String value) {}
  record Post(String value, String sender, Map<String, Integer> clock) {}

  final Map<String, Integer> clock = new HashMap<>();
  final List<String> delivered = new ArrayList<>();
  final List<Post> waiting = new ArrayList<>();

  Main(Node self) {
    for (String node : self.nodes) clock.put(node, 0);

    self.on("Broadcast", Broadcast.class, request -> {
      if (delivered.contains(request.value())) return null;
      var post = new Post(request.value(), self.id, new HashMap<>(clock));
      post.clock().merge(self.id, 1, Integer::sum);
      for (String peer : self.peers) self.ask(peer, "Post", post, Void.class);
      return take(post);
    });
    self.on("Post", Post.class, post -> take(post));
    self.on("Read", () -> delivered);
  }

  Void take(Post post) {
    waiting.add(post);
    for (Post next; (next = waiting.stream().filter(this::isNext).findFirst().orElse(null)) != null; ) {
      clock.merge(next.sender(), 1, Integer::sum);
      delivered.add(next.value());
    }
    return null;
  }

  boolean isNext(Post post) {
    return clock.keySet().stream().allMatch(node -> {
      int ahead = post.clock().get(node) - clock.get(node);
      return node.equals(post.sender()) ? ahead == 1 : ahead <= 0;
    });
  }`,
}

const viewRecords = `
  record Write(int value) {}
  record View(int number, String primary, String backup) {}`

const followsViews = `
    self.on("NewView", View.class, next -> {
      view = next;
      self.show("view", view);
      return null;
    });`

const primaryBackup: JavaAnswers = {
  starter: `${viewRecords}

  View view = new View(1, "n1", "n2");
  int register = 0;

  Main(Node self) {${followsViews}
    self.on("Write", Write.class, request -> {
      if (!view.primary().equals(self.id)) return "not-primary";
      register = request.value();
      return "ok";
    });
    self.on("Read", () -> view.primary().equals(self.id) ? register : "not-primary");
  }`,
  solution: `${viewRecords}
  record Copy(int version, int value) {}

  View view = new View(1, "n1", "n2");
  Copy register = new Copy(0, 0);

  Main(Node self) {${followsViews}
    self.on("Copy", Copy.class, copy -> {
      if (!self.id.equals(view.backup())) return false;
      if (copy.version() > register.version()) register = copy;
      return true;
    });
    self.on("Write", Write.class, request -> {
      if (!view.primary().equals(self.id)) return "not-primary";
      register = new Copy(register.version() + 1, request.value());
      return confirm(self, register, "ok");
    });
    self.on("Read", () -> confirm(self, register, register.value()));
  }

  CompletableFuture<Object> confirm(Node self, Copy copy, Object reply) {
    if (!view.primary().equals(self.id)) return CompletableFuture.completedFuture("not-primary");
    if (view.backup() == null) return CompletableFuture.completedFuture(reply);
    return self.call(view.backup(), "Copy", copy, Boolean.class, 200).thenCompose(isCopied ->
        Boolean.TRUE.equals(isCopied)
            ? CompletableFuture.completedFuture(reply)
            : self.sleep(50).thenCompose(slept -> confirm(self, copy, reply)));
  }`,
}

const abd: JavaAnswers = {
  starter: `
  record Write(int value) {}

  Main(Node self) {
    var stored = self.durable("stored", 0);
    self.on("Get", () -> stored.get());
    self.on("Put", Integer.class, value -> {
      stored.set(value);
      return self.sync();
    });

    self.on("Write", Write.class, request -> self.quorum("Put", request.value(), Void.class).thenApply(acks -> null));
    self.on("Read", () -> self.quorum("Get", null, Integer.class).thenApply(copies -> copies.get(0)));
  }`,
  solution: `
  record Write(int value) {}
  record Copy(int time, int value) {}

  final Comparator<Copy> order = Comparator.comparing(Copy::time).thenComparing(Copy::value);

  Main(Node self) {
    var stored = self.durable("stored", new Copy(0, 0));
    self.on("Get", () -> stored.get());
    self.on("Put", Copy.class, copy -> {
      if (order.compare(copy, stored.get()) > 0) stored.set(copy);
      return self.sync();
    });

    self.on("Write", Write.class, request -> newest(self)
        .thenCompose(copy -> self.quorum("Put", new Copy(copy.time() + 1, request.value()), Void.class))
        .thenApply(acks -> null));
    self.on("Read", () -> newest(self)
        .thenCompose(copy -> self.quorum("Put", copy, Void.class).thenApply(acks -> copy.value())));
  }

  CompletableFuture<Copy> newest(Node self) {
    return self.quorum("Get", null, Copy.class).thenApply(copies -> Collections.max(copies, order));
  }`,
}

const paxos: JavaAnswers = {
  starter: `
  record Propose(String value) {}

  Main(Node self) {
    var accepted = self.durable("accepted", "");
    self.on("Accept", String.class, value -> {
      accepted.set(value);
      return self.sync();
    });

    self.on("Propose", Propose.class, request ->
        self.quorum("Accept", request.value(), Void.class).thenApply(acks -> request.value()));
  }`,
  solution: `
  record Propose(String value) {}
  record Accept(int ballot, String value) {}
  record Acceptor(int promised, int accepted, String value) {}

  final Node self;
  final Node.Durable<Integer> round;

  Main(Node self) {
    this.self = self;
    round = self.durable("round", 0);
    var acceptor = self.durable("acceptor", new Acceptor(0, 0, null));
    self.on("Prepare", Integer.class, ballot -> {
      var before = acceptor.get();
      if (ballot > before.promised()) acceptor.set(new Acceptor(ballot, before.accepted(), before.value()));
      var promise = acceptor.get();
      return self.sync().thenApply(synced -> promise);
    });
    self.on("Accept", Accept.class, request -> {
      if (request.ballot() < acceptor.get().promised()) return false;
      acceptor.set(new Acceptor(request.ballot(), request.ballot(), request.value()));
      return self.sync().thenApply(synced -> true);
    });
    self.on("Propose", Propose.class, request -> propose(request.value(), acceptor.get().promised(), 1));
  }

  CompletableFuture<String> propose(String own, int seen, int tries) {
    round.set(Math.max(round.get(), seen / 10) + 1);
    int ballot = round.get() * 10 + self.nodes.indexOf(self.id);
    return self.sync().thenCompose(synced -> self.quorum("Prepare", ballot, Acceptor.class)).thenCompose(promises -> {
      int highest = Collections.max(promises, Comparator.comparing(Acceptor::promised)).promised();
      if (highest != ballot) return retry(own, highest, tries);
      String accepted = Collections.max(promises, Comparator.comparing(Acceptor::accepted)).value();
      String value = accepted == null ? own : accepted;
      return self.quorum("Accept", new Accept(ballot, value), Boolean.class).thenCompose(votes ->
          votes.contains(false) ? retry(own, ballot, tries) : CompletableFuture.completedFuture(value));
    });
  }

  CompletableFuture<String> retry(String own, int seen, int tries) {
    return self.sleep(self.random() * 300 * tries).thenCompose(slept -> propose(own, seen, tries + 1));
  }`,
}

/** By the id of the challenge. */
export const javaAnswers: ReadonlyMap<string, JavaAnswers> = new Map([
  ['at-most-once', atMostOnce],
  ['unique-ids', uniqueIds],
  ['reliable-broadcast', reliableBroadcast],
  ['grow-only-counter', growOnlyCounter],
  ['causal-delivery', causalDelivery],
  ['primary-backup', primaryBackup],
  ['abd-register', abd],
  ['paxos', paxos],
])
