package io.gossip.assembly;

import io.gossip.bus.internal.KeyedFigures;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.singleton.Candidate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Answers other members' questions about the keyed services, singletons and jobs of this one. It
 * sends nothing unless it is asked. Times travel as ages, because clocks differ, except those of
 * jobs, which follow the time of day. Thread-safe.
 */
@NullMarked
public final class ServicesEndpoint implements MemberCalls.Endpoint {
  /** The name of the endpoint. */
  public static final String ENDPOINT = "services";

  /** The number of busiest keys in a response. */
  public static final int MAX_KEYS = 20;

  private static final List<CallKind> KEYED_KINDS =
      List.of(
          CallKind.KEYED_REQUEST,
          CallKind.KEYED_HANDLER,
          CallKind.KEYED_LOAD,
          CallKind.KEYED_RELEASE,
          CallKind.KEYED_TIMER);

  private final LocalMember local;
  private final CallRecorder calls;
  private final LongSupplier clock;

  public ServicesEndpoint(LocalMember local) {
    this.local = local;
    this.calls = local.monitoring().calls();
    this.clock = local.monitoring()::now;
  }

  /** The request for the activity of all services, whose response holds no key. */
  public static JsonObject activityRequest() {
    return JsonObject.of("op", "activity");
  }

  /** The request for the busiest keys of a service. */
  public static JsonObject keysRequest(String service) {
    return JsonObject.of("op", "keys", "service", service);
  }

  /** The request for the state of a key. The response is empty if the member does not have it. */
  public static JsonObject locateRequest(String service, String key) {
    return JsonObject.of("op", "locate", "service", service, "key", key);
  }

  @Override
  public Future<Bytes> handle(String from, Bytes payload, long timeoutMillis) {
    JsonObject request = JsonFormat.object(payload);
    String op = request.getString("op", "");
    Future<JsonObject> response =
        switch (op) {
          case "activity" -> activity();
          case "keys" -> read(request, ServicesEndpoint::busiestKeys);
          case "locate" -> read(request, member -> locate(member, request.getString("key", "")));
          default ->
              Future.failedFuture(
                  new IllegalArgumentException("op must be activity, keys or locate, was " + op));
        };
    return response.map(json -> JsonFormat.bytes(json));
  }

  private Future<JsonObject> read(JsonObject request, Function<KeyedMember, JsonObject> reader) {
    LocalKeyed service = all(each -> each.keyed).get(request.getString("service", ""));
    return service == null ? Future.succeededFuture(new JsonObject()) : read(service, reader);
  }

  private static <T> Future<T> read(LocalKeyed service, Function<KeyedMember, T> reader) {
    Promise<T> result = Promise.promise();
    service.run(() -> Future.succeededFuture(service.member()).map(reader).onComplete(result));
    return result.future();
  }

  private <T> Map<String, T> all(Function<RunningServices, Map<String, T>> kind) {
    Map<String, T> all = new HashMap<>();
    local.running().stream().map(kind).forEach(all::putAll);
    return all;
  }

  private Future<JsonObject> activity() {
    List<Future<Map.Entry<String, JsonObject>>> reads = new ArrayList<>();
    all(each -> each.keyed)
        .forEach(
            (name, service) -> {
              if (calls.find(CallKind.KEYED_REQUEST, name).isPresent()) {
                reads.add(read(service, member -> Map.entry(name, activity(name, member))));
              }
            });
    return Future.all(reads)
        .map(
            done -> {
              JsonObject services = new JsonObject();
              reads.forEach(read -> services.put(read.result().getKey(), read.result().getValue()));
              JsonObject candidates = new JsonObject();
              all(each -> each.candidacies)
                  .forEach((name, each) -> candidates.put(name, singleton(name, each.candidate())));
              return JsonObject.of(
                  "keyed", services, "singletons", candidates, "jobs", LocalJobs.toJson(local));
            });
  }

  private JsonObject activity(String service, KeyedMember member) {
    JsonObject json =
        KeyedFigures.encode(member.activity())
            .put("activeKeys", member.endpoint().activeKeys())
            .put("waiting", member.endpoint().waitingRequests())
            .put("pending", member.endpoint().pendingRequests());
    lastError(KEYED_KINDS, service).ifPresent(error -> json.put("lastError", error));
    member.lastErrorResponse().ifPresent(last -> json.put("lastErrorResponse", encode(last)));
    return json;
  }

  private JsonObject singleton(String name, Candidate candidate) {
    long now = clock.getAsLong();
    JsonObject json = new JsonObject();
    candidate.runningSince().ifPresent(since -> json.put("runningMillis", now - since));
    candidate
        .lastMove()
        .ifPresent(
            move ->
                json.put(
                    "lastMove",
                    new JsonObject()
                        .put("ageMillis", now - move.at())
                        .put("from", move.from())
                        .put("to", move.to())
                        .put("reason", move.reason().text())));
    lastError(List.of(CallKind.SINGLETON_START), name)
        .ifPresent(error -> json.put("lastError", error));
    return json;
  }

  private Optional<JsonObject> lastError(List<CallKind> kinds, String subject) {
    return kinds.stream()
        .flatMap(kind -> calls.find(kind, subject).flatMap(CallSeries::lastFailure).stream())
        .max(Comparator.comparingLong(CallSeries.LastFailure::at))
        .map(this::encode);
  }

  /** Only the text of a cause may leave this member: its detail can quote a key. */
  private JsonObject encode(CallSeries.LastFailure last) {
    return new JsonObject()
        .put("ageMillis", clock.getAsLong() - last.at())
        .put("kind", last.kind().text().replaceFirst("\\w+-", ""))
        .put("text", last.cause().text());
  }

  private static JsonObject busiestKeys(KeyedMember member) {
    Map<String, Double> rates = member.keyRates();
    JsonObject busiest = new JsonObject();
    rates.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .limit(MAX_KEYS)
        .forEach(each -> busiest.put(each.getKey(), each.getValue()));
    double total = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    return JsonObject.of("rate", total, "keys", busiest);
  }

  private static JsonObject locate(KeyedMember member, String key) {
    return member
        .endpoint()
        .stateOf(key)
        .map(found -> JsonObject.of("state", found.state(), "waiting", found.waiting()))
        .orElseGet(JsonObject::new);
  }
}
