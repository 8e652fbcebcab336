package io.gossip.routine;

import examples.Shop;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cluster manager's example. Its values are the order numbers: each must be new, and above all
 * that were acknowledged before it was requested.
 */
final class ShopExample implements Example {
  private static final String PAGE = "cluster-production";
  private static final Pattern ORDER = Pattern.compile("order (\\d+) on \\S+\n");
  private static final Pattern PRINTED_ID = Pattern.compile("Data ID: (\\d+)");

  private final NavigableSet<Long> acknowledged = new ConcurrentSkipListSet<>(List.of(0L));
  private final List<String> repeated = new CopyOnWriteArrayList<>();
  private long backedUp;

  @Override
  public String prefix() {
    return "shop-";
  }

  @Override
  public Path resources() {
    return Path.of("conf/production");
  }

  @Override
  public String keyFile() {
    return "secrets/cluster.key";
  }

  @Override
  public List<String> javaArguments() throws IOException {
    return Example.javaArguments(PAGE, "start", Shop.class);
  }

  @Override
  public void createSecrets(Site site, Member member) throws IOException, InterruptedException {
    site.shell(member, String.join("\n", Example.commands(PAGE, "secrets")));
    site.variables().put("TLS_DIR", "secrets");
  }

  @Override
  public int readinessPort() {
    return Member.APPLICATION_PORT;
  }

  @Override
  public String readinessPath() {
    return "/ready";
  }

  /** The file sets {@code expectNodes} to 3. */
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
    return order(server, "");
  }

  Http.Response order(String server, String query) throws IOException {
    long highest = acknowledged.last();
    Http.Response response = Http.send("POST", server, "/orders" + query, "", "");
    if (response.status() == 200) {
      Matcher order = ORDER.matcher(response.body());
      if (!order.matches()) {
        throw new IOException("Not an order: " + response.body());
      }
      long number = Long.parseLong(order.group(1));
      if (!acknowledged.add(number) || number <= highest) {
        repeated.add(response.body().strip() + " after order " + highest);
      }
    }
    return response;
  }

  @Override
  public List<List<String>> memberLists(Member member) throws IOException, InterruptedException {
    return List.of(
        member.json("/api/v1/members", 10).getJsonArray("members").stream()
            .map(JsonObject.class::cast)
            .filter(each -> List.of("alive", "suspect").contains(each.getString("state")))
            .map(each -> each.getString("name"))
            .sorted()
            .toList());
  }

  @Override
  public void write(Site site) throws IOException {
    for (Member member : site.running()) {
      Http.bodyOf(request(member.application()), "An order on " + member);
    }
  }

  @Override
  public List<String> lostValues(Site site) {
    return repeated.stream().limit(10).toList();
  }

  @Override
  public void afterFirstDeployment(Site site) throws IOException, InterruptedException {
    String export = String.join("\n", Example.commands(PAGE, "verify").subList(0, 2));
    String id = site.shell(site.running().get(0), export + "\necho $DATA_ID");
    site.variables().put("DATA_ID", id.strip());
  }

  @Override
  public void beforeRemoving(Site site, Member member) throws IOException, InterruptedException {
    site.shell(member, Example.commands("durability", "decommission").get(0));
  }

  @Override
  public void giveUp(Site site, Member stopped) throws IOException, InterruptedException {
    String command = Example.commands("durability", "remove-voter").get(0);
    site.shell(site.running().get(0), command.replace("NAME", stopped.name()));
  }

  @Override
  public void backUp(Site site) throws IOException, InterruptedException {
    backedUp = acknowledged.last();
    List<String> saveAndInspect = Example.commands("durability", "backup").subList(0, 2);
    site.shell(site.running().get(0), String.join("\n", saveAndInspect));
  }

  @Override
  public void restore(Site site, List<Member> members) throws IOException, InterruptedException {
    for (Member member : members) {
      Files.move(member.data().resolve("raft"), member.data().resolve("raft.old"));
    }
    Member last = members.get(members.size() - 1);
    String command = Example.commands("durability", "backup").get(2);
    String output = site.shell(last, command.replace("/var/lib/shop", last.data().toString()));
    Matcher id = PRINTED_ID.matcher(output);
    if (!id.find()) {
      throw new AssertionError("The restore printed no data ID: " + output);
    }
    site.variables().put("DATA_ID", id.group(1));
    acknowledged.tailSet(backedUp, false).clear();
  }
}
