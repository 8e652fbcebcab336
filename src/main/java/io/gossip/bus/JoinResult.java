package io.gossip.bus;

import io.gossip.bus.internal.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a join.
 *
 * @param joined the number of addresses that responded
 * @param results one result per address, in request order
 */
public record JoinResult(int joined, List<Result> results) {
  public JoinResult {
    results = List.copyOf(results);
  }

  /** Creates a join result from the results for the individual addresses. */
  public static JoinResult of(List<Result> results) {
    return new JoinResult((int) results.stream().filter(Result::ok).count(), results);
  }

  /**
   * The result for one address.
   *
   * @param address the address as given in the request
   * @param error the reason for the failure; empty on success
   */
  public record Result(String address, String error) {
    public boolean ok() {
      return error.isEmpty();
    }
  }

  public JsonObject toJson() {
    JsonArray array = new JsonArray();
    for (Result result : results) {
      JsonObject json = new JsonObject().put("address", result.address()).put("ok", result.ok());
      array.add(result.ok() ? json : json.put("error", result.error()));
    }
    return new JsonObject().put("joined", joined).put("results", array);
  }

  public static JoinResult ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    List<Result> results = new ArrayList<>();
    for (Object element : fields.array("results")) {
      Fields result = Fields.of(element);
      results.add(
          new Result(result.text("address"), result.flag("ok") ? "" : result.text("error")));
    }
    return new JoinResult((int) fields.number("joined"), results);
  }
}
