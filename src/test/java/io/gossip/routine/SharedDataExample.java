package io.gossip.routine;

import io.gossip.soak.SequenceModel;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The application of Going to production, with {@code sharedData}. It must keep the values of both
 * other examples, a map entry for each order, the order of each lock's tokens, and one running job.
 * The operator's commands for its data are those of the manager.
 */
final class SharedDataExample implements Example {
  /** A single lock could not keep up with the requests on a busy machine. */
  private static final int ITEMS = 16;

  private static final Pattern TOKEN_AND_NUMBER =
      Pattern.compile("(?s)" + OrderingStorefront.TOKEN_HEADER + ": (\\d+).*order (\\d+) ");

  private final StorefrontExample storefront = new StorefrontExample(OrderingStorefront.class);
  private final ShopExample shop = new ShopExample();
  private final List<SequenceModel> tokens =
      Stream.generate(() -> new SequenceModel("Fencing token")).limit(ITEMS).toList();
  private final List<String> wrongTokens = new CopyOnWriteArrayList<>();
  private final Map<String, Long> tokensByOrder = new ConcurrentHashMap<>();
  private final AtomicInteger requests = new AtomicInteger();
  private Map<String, Long> backedUp = Map.of();

  /** An application uses shared data only while all of its members have the option. */
  private volatile boolean takesOrders;

  @Override
  public String prefix() {
    return storefront.prefix();
  }

  @Override
  public Path resources() {
    return Path.of("conf/shared-data");
  }

  @Override
  public String keyFile() {
    return storefront.keyFile();
  }

  @Override
  public List<String> javaArguments() throws IOException {
    List<String> arguments = new ArrayList<>(storefront.javaArguments());
    arguments.add(0, "-Dorg.slf4j.simpleLogger.log.io.microraft=error");
    return arguments;
  }

  @Override
  public void createSecrets(Site site, Member member) throws IOException, InterruptedException {
    storefront.createSecrets(site, member);
    site.variables().put("REPLICAS", "3");
  }

  @Override
  public int trafficPort() {
    return OrderingStorefront.PORT;
  }

  @Override
  public int readinessPort() {
    return storefront.readinessPort();
  }

  @Override
  public String readinessPath() {
    return storefront.readinessPath();
  }

  /** After a stop of all members, the first one waits for a quorum. */
  @Override
  public boolean runsAlone() {
    return false;
  }

  @Override
  public boolean forwardsRequests() {
    return true;
  }

  @Override
  public Http.Response request(String server) throws IOException {
    return takesOrders ? order(server) : Http.send("GET", server, "/", "", "");
  }

  private Http.Response order(String server) throws IOException {
    int item = requests.getAndIncrement() % ITEMS;
    long floor = tokens.get(item).beginCall();
    Http.Response response = shop.order(server, "?item=" + item);
    if (response.status() == 200) {
      Matcher order = TOKEN_AND_NUMBER.matcher(response.headers() + response.body());
      if (!order.find()) {
        throw new IOException("The order has no token: " + response);
      }
      long token = Long.parseLong(order.group(1));
      tokensByOrder.put(order.group(2), token);
      try {
        tokens.get(item).returned(floor, token);
      } catch (AssertionError e) {
        wrongTokens.add(e.getMessage());
      }
    }
    return response;
  }

  @Override
  public List<List<String>> memberLists(Member member) throws IOException {
    return storefront.memberLists(member);
  }

  @Override
  public void write(Site site) throws IOException, InterruptedException {
    storefront.write(site);
    for (Member member : site.running()) {
      Http.bodyOf(request(server(member)), "A request to " + member);
    }
  }

  @Override
  public List<String> lostValues(Site site) throws IOException, InterruptedException {
    List<String> lost = new ArrayList<>(storefront.lostValues(site));
    lost.addAll(shop.lostValues(site));
    wrongTokens.stream().limit(10).forEach(lost::add);
    if (takesOrders) {
      lost.addAll(lostOrders(site.running().get(0)));
      lost.addAll(jobProblems(site));
    }
    return lost;
  }

  private List<String> lostOrders(Member member) throws IOException {
    Map<String, Long> acknowledged = Map.copyOf(tokensByOrder);
    JsonObject stored = new JsonObject(Http.get(server(member), "/orders"));
    return acknowledged.keySet().stream()
        .filter(order -> !acknowledged.get(order).equals(stored.getLong(order)))
        .limit(10)
        .map(order -> "The map lacks order " + order)
        .toList();
  }

  private static List<String> jobProblems(Site site) throws IOException {
    List<String> problems = new ArrayList<>(Files.readAllLines(overlaps(site)));
    List<Member> running = new ArrayList<>();
    for (Member member : site.running()) {
      if (Boolean.parseBoolean(Http.get(server(member), "/job"))) {
        running.add(member);
      }
    }
    if (running.size() != 1) {
      problems.add("The job runs on " + running);
    }
    return problems;
  }

  /** Without shared data the job is not exclusive, so earlier overlaps do not count. */
  @Override
  public void afterFirstDeployment(Site site) throws IOException, InterruptedException {
    for (Member member : site.running()) {
      site.await("an order on " + member, () -> order(server(member)).status() == 200);
    }
    Files.writeString(overlaps(site), "");
    takesOrders = true;
    shop.afterFirstDeployment(site);
  }

  @Override
  public void beforeRemoving(Site site, Member member) throws IOException, InterruptedException {
    shop.beforeRemoving(site, member);
  }

  @Override
  public void giveUp(Site site, Member stopped) throws IOException, InterruptedException {
    shop.giveUp(site, stopped);
  }

  @Override
  public void diskLost(Member member) {
    storefront.diskLost(member);
  }

  @Override
  public void backUp(Site site) throws IOException, InterruptedException {
    backedUp = Map.copyOf(tokensByOrder);
    storefront.backUp(site);
    shop.backUp(site);
  }

  @Override
  public void restore(Site site, List<Member> members) throws IOException, InterruptedException {
    storefront.restore(site, members);
    shop.restore(site, members);
    tokensByOrder.keySet().retainAll(backedUp.keySet());
  }

  private static Path overlaps(Site site) {
    return site.folder().resolve(ExclusiveJob.OVERLAPS);
  }

  private static String server(Member member) {
    return member.address() + ":" + OrderingStorefront.PORT;
  }
}
