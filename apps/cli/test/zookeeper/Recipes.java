import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.atomic.*;
import org.apache.curator.framework.recipes.barriers.*;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.framework.recipes.nodes.*;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.framework.recipes.shared.*;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.*;

/** Uses Curator's recipes with two clients. Prints a line for each, and throws at the first wrong result. */
public class Recipes {
  static final TimeUnit MS = TimeUnit.MILLISECONDS;
  static final int LONG = 60_000;

  public static void main(String[] args) throws Exception {
    try (var a = client(args[0]); var b = client(args[0])) {
      locks(a, b);
      leaders(a, b);
      counters(a, b);
      waiting(a, b);
      caches(a, b);
      znodes(a, b);
    } catch (Throwable failure) {
      failure.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  static CuratorFramework client(String servers) throws Exception {
    var client = CuratorFrameworkFactory.builder().connectString(servers).namespace("curator")
        .connectionTimeoutMs(LONG).retryPolicy(new RetryNTimes(20, 100)).build();
    client.start();
    client.blockUntilConnected();
    return client;
  }

  static void holds(String recipe, Callable<Boolean> condition) throws Exception {
    for (int waited = 0; !condition.call(); waited += 10) {
      if (waited > LONG) throw new AssertionError(recipe);
      Thread.sleep(10);
    }
    System.out.println("ok " + recipe);
  }

  static void is(String recipe, boolean isRight) {
    if (!isRight) throw new AssertionError(recipe);
    System.out.println("ok " + recipe);
  }

  static boolean excludes(InterProcessLock first, InterProcessLock second) throws Exception {
    first.acquire();
    boolean wasFree = second.acquire(50, MS);
    first.release();
    return !wasFree && second.acquire(LONG, MS);
  }

  static void locks(CuratorFramework a, CuratorFramework b) throws Exception {
    is("InterProcessMutex", excludes(new InterProcessMutex(a, "/mutex"), new InterProcessMutex(b, "/mutex")));
    is("InterProcessReadWriteLock", excludes(
        new InterProcessReadWriteLock(a, "/rw").readLock(), new InterProcessReadWriteLock(b, "/rw").writeLock()));
    is("InterProcessSemaphoreMutex", excludes(
        new InterProcessSemaphoreMutex(a, "/semaphore"), new InterProcessSemaphoreMutex(b, "/semaphore")));
  }

  static void leaders(CuratorFramework a, CuratorFramework b) throws Exception {
    var first = new LeaderLatch(a, "/latch", "a");
    var second = new LeaderLatch(b, "/latch", "b");
    first.start();
    first.await();
    second.start();
    first.close();
    is("LeaderLatch", second.await(LONG, MS));
    var led = new CountDownLatch(1);
    new LeaderSelector(a, "/selector", new LeaderSelectorListenerAdapter() {
      public void takeLeadership(CuratorFramework client) {
        led.countDown();
      }
    }).start();
    is("LeaderSelector", led.await(LONG, MS));
  }

  static void counters(CuratorFramework a, CuratorFramework b) throws Exception {
    // The bytes of these numbers are not UTF-8.
    for (var client : List.of(a, b)) new DistributedAtomicLong(client, "/long", new RetryNTimes(50, 20)).add(-200L);
    is("DistributedAtomicLong", new DistributedAtomicLong(b, "/long", new RetryNTimes(1, 1)).get().postValue() == -400);
    var own = new SharedCount(a, "/count", 0);
    var other = new SharedCount(b, "/count", 0);
    own.start();
    other.start();
    own.setCount(255);
    holds("SharedCount", () -> other.getCount() == 255);
  }

  static void waiting(CuratorFramework a, CuratorFramework b) throws Exception {
    var pool = Executors.newCachedThreadPool();
    var entered = pool.submit(() -> new DistributedDoubleBarrier(a, "/barrier", 2).enter(LONG, MS));
    is("DistributedDoubleBarrier", new DistributedDoubleBarrier(b, "/barrier", 2).enter(LONG, MS) && entered.get());
    var taken = pool.submit(() -> new SimpleDistributedQueue(a, "/queue").take());
    new SimpleDistributedQueue(b, "/queue").offer(new byte[] {-1});
    is("SimpleDistributedQueue", taken.get(LONG, MS)[0] == -1);
  }

  static void caches(CuratorFramework a, CuratorFramework b) throws Exception {
    var cache = CuratorCache.build(a, "/cache");
    cache.start();
    b.create().creatingParentContainersIfNeeded().forPath("/cache/x/y");
    holds("CuratorCache", () -> cache.get("/cache/x/y").isPresent());
    var own = new GroupMember(a, "/group", "a");
    own.start();
    new GroupMember(b, "/group", "b").start();
    holds("GroupMember", () -> own.getCurrentMembers().size() == 2);
  }

  static void znodes(CuratorFramework a, CuratorFramework b) throws Exception {
    var results = a.transaction().forOperations(
        a.transactionOp().create().forPath("/one", null), a.transactionOp().check().withVersion(0).forPath("/one"));
    is("transaction", results.size() == 2 && a.getData().forPath("/one") == null);
    var kept = new PersistentNode(a, CreateMode.EPHEMERAL, false, "/kept", new byte[0]);
    kept.start();
    kept.waitForInitialCreate(LONG, MS);
    long born = a.checkExists().forPath("/kept").getCzxid();
    b.delete().forPath("/kept");
    holds("PersistentNode", () -> Optional.ofNullable(a.checkExists().forPath("/kept")).filter(stat -> stat.getCzxid() > born).isPresent());
    var ttl = new PersistentTtlNode(b, "/ttl", LONG, new byte[0]);
    ttl.start();
    is("PersistentTtlNode", ttl.waitForInitialCreate(LONG, MS));
  }
}
