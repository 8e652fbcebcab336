package io.gossip.bus;

import io.gossip.bus.internal.FailureEvents;
import io.gossip.bus.internal.Fields;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.wording.Story;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why a member is what it is, in plain sentences and with the events that they tell of: the answer
 * of {@code gossip.why} ({@code schema/why.json}).
 *
 * @param name of the member
 * @param since epoch milliseconds of the last change of state
 * @param sentences the present state first, then what led to it, in the order in which it happened
 * @param events of this member, oldest first; empty if only the present is known
 * @param vote its part in deciding about maps, locks and counters, if it has one now
 */
public record Why(
    String name,
    MemberState state,
    long since,
    List<String> sentences,
    List<MemberEvent> events,
    Optional<Vote> vote) {
  /** The number of newest events that are shown. Of earlier ones, only failures are. */
  public static final int MAX_EVENTS = 12;

  public Why {
    sentences = List.copyOf(sentences);
    events = List.copyOf(events);
  }

  /** Of a member that is no voter, or was asked about for a time that is over. */
  public Why(
      String name,
      MemberState state,
      long since,
      List<String> sentences,
      List<MemberEvent> events) {
    this(name, state, since, sentences, events, Optional.empty());
  }

  /**
   * Tells what these events mean, or what is known without any.
   *
   * @param self name of the peer that saw them; empty if it is not known
   * @param events of one member, oldest first
   * @param listed the member as a list has it now
   * @throws io.vertx.core.eventbus.ReplyException NOT_FOUND if nothing is known up to then
   */
  public static Why of(
      String self, WhyRequest request, List<MemberEvent> events, Optional<Member> listed) {
    List<MemberEvent> told =
        events.stream()
            .filter(event -> event.member().name().equals(request.name()))
            .filter(event -> event.at() <= request.until())
            .collect(Collectors.toCollection(ArrayList::new));
    Story story = new Story(self);
    if (told.isEmpty()) {
      Member known =
          listed
              .filter(request::isAbout)
              .filter(member -> member.since() <= request.until())
              .orElseThrow(() -> nothing(request));
      return of(known, story.of(known), told);
    }
    List<MemberEvent> last = told.subList(Math.max(0, told.size() - MAX_EVENTS), told.size());
    Member member = last.get(last.size() - 1).member();
    // A member that changes its tags often would otherwise hide its own crash.
    List<MemberEvent> earlier =
        member.self() ? List.of() : told.subList(0, told.size() - last.size());
    List<MemberEvent> shown =
        new ArrayList<>(FailureEvents.select(earlier, FailureEvents.MAX_IN_WHY));
    boolean gaps = !shown.isEmpty();
    shown.addAll(last);
    List<String> sentences = new ArrayList<>(story.of(shown));
    if (gaps) {
      boolean more =
          earlier.stream().filter(FailureEvents::counts).count() > FailureEvents.MAX_IN_WHY;
      sentences.set(0, sentences.get(0) + Story.omissions(last.get(0).at(), more));
    }
    return of(member, sentences, shown);
  }

  /**
   * Tells what is known where no store has an answer.
   *
   * @param events that were heard, of anybody, oldest first
   * @param list of all members, this peer among them
   * @throws io.vertx.core.eventbus.ReplyException NOT_FOUND if nothing is known up to then
   */
  public static Why ofList(WhyRequest request, List<MemberEvent> events, List<Member> list) {
    String self = list.stream().filter(Member::self).map(Member::name).findFirst().orElse("");
    return of(self, request, events, list.stream().filter(request::isAbout).findFirst());
  }

  /**
   * The same with what the peer says is wrong with itself, behind the first sentence. For an answer
   * of a peer about itself as it is now.
   *
   * @param stats answer of {@code gossip.stats}; nothing is added if it names no {@code problems}
   */
  public Why withProblems(JsonObject stats) {
    List<String> problems = new ArrayList<>();
    for (Object problem : stats.getJsonArray("problems", new JsonArray())) {
      problems.add("Reported problem: " + problem + ".");
    }
    return behindThePresent(problems, vote);
  }

  /**
   * The same with the member's part in deciding about maps, locks and counters, behind the first
   * sentence. For an answer about now.
   *
   * @param stats answer of {@code gossip.stats}; nothing is added if the member is no voter
   */
  public Why withVote(JsonObject stats) {
    return Vote.of(name, stats)
        .map(found -> behindThePresent(List.of(found.sentence(name)), Optional.of(found)))
        .orElse(this);
  }

  private Why behindThePresent(List<String> more, Optional<Vote> part) {
    List<String> told = new ArrayList<>(sentences);
    told.addAll(Math.min(1, told.size()), more);
    return new Why(name, state, since, told, events, part);
  }

  /** Whether a store's refusal only says that there is none, or that it has no such name. */
  public static boolean unknown(Throwable refusal) {
    return noStore(refusal) || is(refusal, FailureCode.NOT_FOUND);
  }

  /** Whether nobody has answered at all. */
  public static boolean noStore(Throwable refusal) {
    return is(refusal, FailureCode.NOT_STARTED);
  }

  private static boolean is(Throwable refusal, FailureCode code) {
    return refusal instanceof ReplyException failure && failure.failureCode() == code.code();
  }

  private static Why of(Member member, List<String> sentences, List<MemberEvent> events) {
    return new Why(member.name(), member.state(), member.since(), sentences, events);
  }

  private static ReplyException nothing(WhyRequest request) {
    return FailureCode.NOT_FOUND.failure(
        "no history is available for "
            + request.name()
            + (request.at().isPresent() ? " up to that time" : ""));
  }

  public JsonObject toJson() {
    JsonArray told = new JsonArray();
    events.forEach(event -> told.add(MemberJson.encode(event)));
    JsonObject json =
        new JsonObject()
            .put("name", name)
            .put("state", state.text())
            .put("since", since)
            .put("sentences", new JsonArray(sentences))
            .put("events", told);
    vote.ifPresent(part -> json.put("vote", part.toJson()));
    return json;
  }

  public static Why ofJson(JsonObject json) {
    Fields fields = Fields.of(json);
    List<String> sentences = new ArrayList<>();
    fields.array("sentences").forEach(sentence -> sentences.add(String.valueOf(sentence)));
    List<MemberEvent> events = new ArrayList<>();
    JsonArray told = fields.array("events");
    for (int i = 0; i < told.size(); i++) {
      events.add(MemberJson.decodeEvent(Fields.object(told.getValue(i))));
    }
    return new Why(
        fields.text("name"),
        fields.word("state", MemberState::ofText),
        fields.number("since"),
        sentences,
        events,
        fields.has("vote") ? Optional.of(Vote.ofJson(fields.object("vote"))) : Optional.empty());
  }
}
