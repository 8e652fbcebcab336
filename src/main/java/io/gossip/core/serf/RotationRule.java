package io.gossip.core.serf;

import io.gossip.core.message.serf.KeyResponse;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.SomeNames;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides from a listing of the keys which members a step of a rotation would lock out. Members
 * that are leaving, have left or have been replaced do not count.
 */
@NullMarked
public final class RotationRule {
  private static final int MAX_NAMES = 20;

  private final List<Member> members;
  private final List<String> replaced;
  private final Map<String, KeyResponse> listing;

  /**
   * @param replaced the failed members whose place a new member has taken
   * @param listing each member's response to {@link KeyOperation#LIST}
   */
  public RotationRule(
      List<Member> members, List<String> replaced, Map<String, KeyResponse> listing) {
    this.replaced = List.copyOf(replaced);
    this.members = List.copyOf(members);
    this.listing = new TreeMap<>(listing);
  }

  /** Returns the members that should have responded, but did not. */
  public List<String> silent() {
    return names(MemberState.ALIVE, MemberState.SUSPECT).stream()
        .filter(name -> !listing.containsKey(name))
        .toList();
  }

  /** Returns the number of members that encrypt with each key. */
  public Map<String, Integer> primaryKeys() {
    Map<String, Integer> counts = new TreeMap<>();
    listing.values().stream()
        .flatMap(response -> response.keys().stream().limit(1))
        .forEach(key -> counts.merge(key, 1, Integer::sum));
    return counts;
  }

  /** Returns what would prevent a rotation to a new key, and whom it would leave behind. */
  public List<String> warnings() {
    List<String> risks = new ArrayList<>();
    addFailed(risks);
    addUnsaved(risks, UnsavedKeys::reported);
    add(
        risks,
        "The change will not reach %s (failed and replaced): to return, each needs the new key.",
        replaced);
    return risks;
  }

  /** Returns why an operation could lock members out, with the remedies. Empty if it is safe. */
  public List<String> risks(KeyOperation operation, Bytes key) {
    String text = Base64.getEncoder().encodeToString(key.toArray());
    Predicate<KeyResponse> uses = response -> response.keys().indexOf(text) == 0;
    Predicate<KeyResponse> onlyAccepts = response -> response.keys().indexOf(text) > 0;
    // Both operations change only a member that has the key and does not encrypt with it.
    boolean mayChange =
        !silent().isEmpty() || !responders(onlyAccepts.or(RotationRule::truncated)).isEmpty();
    List<String> risks = new ArrayList<>();
    if (!operation.canLockOut() || !mayChange) {
      return risks;
    }
    addFailed(risks);
    add(risks, "No response from %s: try again.", silent());
    add(
        risks,
        "Cannot list the keys of %s: see the errors of keys list.",
        responders(response -> !response.result()));
    if (operation == KeyOperation.USE) {
      add(
          risks,
          "The key is not installed on %s: repeat the install step.",
          responders(each -> each.result() && !truncated(each) && !each.keys().contains(text)));
      addUnsaved(risks, response -> UnsavedKeys.restartLoses(response, key));
    } else {
      add(risks, "The key is still active on %s: activate the new key first.", responders(uses));
      add(
          risks,
          "A restart of %s would activate this key again: restart each with a writable keyring"
              + " file that lists the new key before this one.",
          responders(response -> UnsavedKeys.restartActivates(response, key)));
    }
    return risks;
  }

  private void addFailed(List<String> risks) {
    add(
        risks,
        "The change would not reach %s (failed): start each again and repeat the rotation from the"
            + " install step, or mark it as left (force-leave) if it will not return.",
        names(MemberState.DEAD).stream().filter(name -> !replaced.contains(name)).toList());
  }

  private void addUnsaved(List<String> risks, Predicate<KeyResponse> affected) {
    add(
        risks,
        "A restart of %s would lose the new key: restart each with a writable file in the option"
            + " keyring, and repeat the rotation from the install step.",
        responders(affected));
  }

  private static void add(List<String> risks, String pattern, List<String> names) {
    if (!names.isEmpty()) {
      risks.add(pattern.formatted(SomeNames.of(names, MAX_NAMES)));
    }
  }

  /** Serf uses the same word for a list that does not fit in a packet. */
  private static boolean truncated(KeyResponse response) {
    return response.message().startsWith("truncated");
  }

  private List<String> responders(Predicate<KeyResponse> test) {
    return names(MemberState.ALIVE, MemberState.SUSPECT).stream()
        .filter(name -> listing.containsKey(name) && test.test(listing.get(name)))
        .toList();
  }

  private List<String> names(MemberState... states) {
    return members.stream()
        .filter(member -> Stream.of(states).anyMatch(member.state()::equals))
        .map(Member::name)
        .sorted()
        .toList();
  }
}
