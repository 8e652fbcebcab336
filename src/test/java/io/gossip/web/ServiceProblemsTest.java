package io.gossip.web;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.client.NotExclusive;
import io.gossip.member.internal.Problem;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every view of a member shows the problems that another member reports, one for each service. */
@Timeout(120)
@Slow
class ServiceProblemsTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private static Problem problem(String code, String subject) {
    return new Problem(
        code, subject, true, code + " of " + subject, "It fails.", "Fix " + subject, List.of(), 0);
  }

  private JsonObject read(Site site, String route, Predicate<String> wanted) throws Exception {
    return Waiting.until(
            peers.vertx(),
            45,
            () -> site.getting("/api/v1/" + route),
            answer -> wanted.test(answer.body()))
        .json();
  }

  /** Each item as its name and the codes of its problems. */
  private static List<String> items(JsonObject services, String field) {
    return objects(services.getJsonObject(field), "items").stream()
        .map(
            item ->
                item.getString("name")
                    + objects(item, "reports").stream()
                        .map(each -> each.getString("code"))
                        .toList())
        .toList();
  }

  private static List<JsonObject> objects(JsonObject parent, String field) {
    return parent.containsKey(field)
        ? parent.getJsonArray(field).stream().map(JsonObject.class::cast).toList()
        : List.of();
  }

  @Test
  void servicesHistoryDoctorAndTopShowEachService() throws Exception {
    int port = peers.group("a", "b").get(0).actualPort();
    for (String service : List.of("basket", "carts")) {
      await(
          peers
              .client("a")
              .keyed(service)
              .serve(
                  NotExclusive.keyed(),
                  key -> Future.succeededFuture(""),
                  (state, request) -> Future.succeededFuture(state),
                  (key, state) -> Future.succeededFuture()));
    }
    Site site = Site.on(peers.vertx(), "a");
    List<Problem> problems =
        new CopyOnWriteArrayList<>(
            List.of(
                problem("keyed-requests", "carts"),
                problem("keyed-requests", "no.server"),
                problem("singleton", "basket"),
                problem("requests", "basket")));
    LocalMember.of(peers.vertx(), "b").monitoring().report(() -> List.copyOf(problems));

    JsonObject services = read(site, "services", list -> list.contains("no.server"));
    Schemas.assertValid("services", services);
    assertEquals(
        List.of("carts[keyed-requests]", "no.server[keyed-requests]", "basket[]"),
        items(services, "keyed"));
    assertEquals(List.of("basket[singleton]"), items(services, "singletons"));
    Schemas.assertValid("cluster-health", site.get("/api/v1/health").json());

    String web = "--web=127.0.0.1:" + site.verticle.actualPort();
    Console doctor = Console.run("doctor", "--peer=127.0.0.1:" + port, "--bind=0", web);
    assertEquals(1, doctor.exit(), doctor.err());
    for (String output : List.of(doctor.out(), Console.run("top", "--once", web).out())) {
      for (Problem problem : problems) {
        assertTrue(output.contains(problem.title() + " (b). It fails."), output);
        assertTrue(output.contains(problem.advice()), output);
      }
    }

    read(site, "history", text -> problems.stream().map(Problem::title).allMatch(text::contains));
    problems.remove(0);
    JsonObject history = read(site, "history", text -> text.contains("Resolved"));
    assertEquals(
        List.of(
            "Resolved: keyed-requests of carts",
            "keyed-requests of carts (b). It fails",
            "keyed-requests of no.server (b). It fails"),
        objects(history, "steps").stream()
            .map(step -> step.getJsonObject("sentence").getString("text"))
            .filter(text -> text.contains("keyed-requests"))
            .map(text -> text.replaceFirst(" after .*:", ":").replaceFirst("\\.$", ""))
            .sorted()
            .toList());
    List<JsonObject> replayed = objects(site.get("/api/v1/film?explain=true").json(), "health");
    assertEquals(
        List.of("basket", "basket", "no.server"),
        objects(replayed.get(replayed.size() - 1).getJsonObject("health"), "findings").stream()
            .map(finding -> finding.getString("subject"))
            .sorted()
            .toList());
    assertEquals(
        List.of("no.server[keyed-requests]", "basket[]", "carts[]"),
        items(site.get("/api/v1/services").json(), "keyed"));
  }
}
