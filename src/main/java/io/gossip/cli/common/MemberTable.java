package io.gossip.cli.common;

import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.internal.Printable;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Members as aligned columns, by name. */
public final class MemberTable {
  private MemberTable() {}

  public static String of(List<Member> members) {
    TextRows rows = new TextRows().add("NAME", "ADDRESS", "STATE", "INCARNATION", "TAGS");
    members.stream()
        .sorted(Comparator.comparing(Member::name))
        .forEach(member -> rows.add(row(member)));
    return rows.text();
  }

  /** Where a member is reached, as the agent tells of it in JSON. */
  public static String address(JsonObject member) {
    return new HostAndPort(member.getString("host"), member.getInteger("port")).toString();
  }

  private static String[] row(Member member) {
    String tags =
        member.tags().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(tag -> tag.getKey() + "=" + tag.getValue())
            .collect(Collectors.joining(","));
    return new String[] {
      Printable.of(member.name()),
      member.address().toString(),
      member.state().text(),
      Long.toString(member.incarnation()),
      Printable.of(tags)
    };
  }
}
