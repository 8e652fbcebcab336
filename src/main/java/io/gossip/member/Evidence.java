package io.gossip.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The evidence that a peer has for a change in its view: its own probe attempts and the reports of
 * other members.
 *
 * @param by the member that reported the change: the accuser, the member that declared the failure,
 *     or the member itself for a join, refutation or leave; empty if there was no report
 * @param via the address that relayed the report; empty if this peer detected the change itself
 * @param accusation the suspicion that the change starts or ends
 * @param attempts this peer's attempts to reach the member, oldest first, at most {@link
 *     #MAX_ATTEMPTS}
 * @param rttMillis the member's last round-trip time before the change, in milliseconds
 * @param health this peer's Lifeguard health score; 0 is healthy
 */
public record Evidence(
    String by,
    Optional<MemberAddress> via,
    Optional<Accusation> accusation,
    List<Attempt> attempts,
    OptionalDouble rttMillis,
    int health) {
  /**
   * The maximum number of attempts retained. For a long suspicion, the first and last attempts are
   * kept.
   */
  public static final int MAX_ATTEMPTS = 16;

  /** Returns a copy with the given attempts added, up to the limit. */
  public Evidence with(List<Attempt> more) {
    List<Attempt> all = new ArrayList<>(attempts);
    all.addAll(more);
    int over = Math.max(0, all.size() - MAX_ATTEMPTS);
    return new Evidence(by, via, accusation, all.subList(over, all.size()), rttMillis, health);
  }

  /**
   * Returns whether the member's host refused a connection, which means that its process has
   * exited. This includes a crash that another peer has confirmed.
   */
  public boolean refused() {
    return attempts.stream().anyMatch(attempt -> attempt.outcome() == Outcome.REFUSED);
  }

  /** No evidence. */
  public static final Evidence NONE = of("", null);

  public Evidence {
    attempts = List.copyOf(attempts);
  }

  /**
   * Creates evidence that consists only of a member's report.
   *
   * @param via may be {@code null}
   */
  public static Evidence of(String by, MemberAddress via) {
    return new Evidence(
        by, Optional.ofNullable(via), Optional.empty(), List.of(), OptionalDouble.empty(), 0);
  }

  /**
   * An ongoing or completed suspicion.
   *
   * @param accuser the member that raised it
   * @param confirmers the members that confirmed it, in order, up to the number of confirmations
   *     needed
   * @param since the time at which this peer learned of it, in epoch milliseconds
   * @param limitMillis the suspicion timeout, after which the member is declared failed
   */
  public record Accusation(String accuser, List<String> confirmers, long since, long limitMillis) {
    public Accusation {
      confirmers = List.copyOf(confirmers);
    }
  }

  /**
   * An attempt by this peer to reach the member.
   *
   * @param at the start time in epoch milliseconds
   * @param through the member that sent an indirect ping or was refused; otherwise empty
   * @param millis the round-trip time if the member responded, otherwise the time waited
   */
  public record Attempt(long at, Way way, String through, Outcome outcome, double millis) {}

  /** The method of an attempt. The text forms are used in JSON. */
  public enum Way {
    /** A direct UDP ping. */
    PING("ping"),
    /** A UDP ping sent through another member. */
    INDIRECT("indirect"),
    /** A TCP ping. */
    TCP("tcp"),
    /** A monitoring connection, which closes when the remote process exits. */
    WATCH("watch"),
    /** A connection attempt. */
    CONNECT("connect");

    private final String text;

    Way(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }

    /**
     * Returns the method with the given text form.
     *
     * @throws IllegalArgumentException if the text is not a known method
     */
    public static Way ofText(String text) {
      for (Way way : values()) {
        if (way.text.equals(text)) {
          return way;
        }
      }
      throw new IllegalArgumentException("unknown probe method: " + text);
    }
  }

  /** The outcome of an attempt. The text forms are used in JSON. */
  public enum Outcome {
    /** The attempt timed out. */
    SILENT("silent"),
    /** The intermediary reported that it received no ack. */
    NACK("nack"),
    /** The host refused the connection. */
    REFUSED("refused"),
    /** The connection was closed or reset. */
    ENDED("ended"),
    /** The member responded. */
    ANSWERED("answered");

    private final String text;

    Outcome(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }

    /**
     * Returns the outcome with the given text form.
     *
     * @throws IllegalArgumentException if the text is not a known outcome
     */
    public static Outcome ofText(String text) {
      for (Outcome outcome : values()) {
        if (outcome.text.equals(text)) {
          return outcome;
        }
      }
      throw new IllegalArgumentException("unknown probe outcome: " + text);
    }
  }
}
