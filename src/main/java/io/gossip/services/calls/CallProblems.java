package io.gossip.services.calls;

import io.gossip.member.internal.Problem;
import io.gossip.services.calls.CallSeries.Failing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the calls that keep failing as problems for the operator. */
public final class CallProblems {
  private static final String ON_PURPOSE =
      " If the handler returns this error on purpose, fail with a ReplyException instead.";

  /** In the title, {@code %s} stands for the subject; in the advice, for the member. */
  private record Wording(String code, String calls, String title, String advice) {}

  private CallProblems() {}

  /** The problems of a member's calls, except those that their own layer explains better. */
  public static List<Problem> of(CallRecorder recorder, String member, long now) {
    List<Problem> problems = new ArrayList<>();
    for (Failing failing : recorder.failing(now)) {
      wording(failing).ifPresent(words -> problems.add(problem(failing, words, member)));
    }
    return problems;
  }

  private static Problem problem(Failing failing, Wording words, String member) {
    String text =
        failing.kind() == CallKind.SINGLETON_START
            ? "On %s: %s".formatted(member, failing.cause().text())
            : "%s %s on %s fail: %s"
                .formatted(
                    failing.all() ? "All" : "Some", words.calls, member, failing.cause().text());
    return new Problem(
        words.code,
        failing.subject(),
        failing.all(),
        words.title.formatted(failing.subject()),
        text,
        words.advice.formatted(member),
        List.of(member),
        0);
  }

  private static Optional<Wording> wording(Failing failing) {
    return switch (failing.kind()) {
      // The cluster manager reports these itself, with details about Raft, the port and TLS.
      case READ, WRITE, LOCK, BUS_PROBE -> Optional.empty();
      case REQUEST ->
          wording(
              "requests",
              "requests sent",
              "Direct requests named %s fail",
              "Check that the receiver is running, has a handler for this name and responds in time.");
      case REQUEST_HANDLER ->
          wording(
              "requests",
              "handler calls",
              "Direct requests named %s fail",
              "The log of %s has the exception." + ON_PURPOSE);
      case KEYED_REQUEST ->
          wording(
              "keyed-requests",
              "requests sent",
              "Requests to the keyed service %s fail",
              senderAdvice(failing.cause().text()));
      case KEYED_HANDLER ->
          wording(
              "keyed-requests",
              "handler calls",
              "Requests to the keyed service %s fail",
              "Check the service's store. The log of %s has the exception." + ON_PURPOSE);
      case KEYED_LOAD ->
          wording(
              "keyed-loads",
              "loads",
              "The keyed service %s cannot load keys",
              "Check the service's store. The log of %s has the details.");
      case KEYED_RELEASE ->
          wording(
              "keyed-releases",
              "releases",
              "The keyed service %s cannot release keys",
              "Check the service's store. The log of %s has the details. A key whose release keeps failing"
                  + " loses the changes that it has not saved.");
      case KEYED_TIMER ->
          wording(
              "keyed-timers",
              "timers",
              "Timers of the keyed service %s fail",
              "The log of %s has the details. If the timers save the keys, check the service's"
                  + " store before a member stops.");
      case SINGLETON_START ->
          wording(
              "singleton",
              "starts",
              "The singleton %s runs nowhere",
              "Correct the cause that the log of %s names. The members keep trying to start it.");
    };
  }

  private static String senderAdvice(String cause) {
    if (cause.startsWith("no member serves this service yet")) {
      return "Its servers wait for their seeds or for shared data. Check those findings, and that expectNodes members run.";
    }
    return cause.startsWith("no member serves")
        ? "Start a member that serves it, or end the maintenance of one with 'gossip away off --web HOST:PORT'."
        : "Check that its servers are running, have enough capacity and can be reached from %s. 'gossip services' lists them.";
  }

  private static Optional<Wording> wording(String code, String calls, String title, String advice) {
    return Optional.of(new Wording(code, calls, title, advice));
  }
}
