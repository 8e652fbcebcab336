package io.gossip.bus.internal;

/**
 * The body of {@code gossip.lead}: a request to acquire, renew or release leadership.
 *
 * @param id identifies the candidacy across requests
 */
public record LeadRequest(String task, String id, boolean ends) {
  /** Parses a request body, or fails with BAD_REQUEST. */
  public static LeadRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "task", "id", "ends");
    return new LeadRequest(
        Requests.name("task", fields.text("task")),
        Requests.name("id", fields.text("id")),
        fields.has("ends") && fields.flag("ends"));
  }
}
