package io.gossip.core.protocol;

import io.gossip.core.message.Encoded;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.dispatch.Rules;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A core with itself in the table, at a chosen time, with all rules on it. */
public final class Fixture {
  public static final MemberAddress OWN = MemberAddress.parse("127.0.0.1:7946");
  public static final MemberAddress FIRST = MemberAddress.parse("10.0.0.1:7946");
  public static final MemberAddress SECOND = MemberAddress.parse("10.0.0.2:7946");
  public static final Bytes PLAIN = Bytes.ofHex("010502000000");

  /** Sizes matter to the core, content does not. */
  public static final Encoded.Encoder ENCODER =
      message -> new Encoded(message, message.toString().getBytes(StandardCharsets.UTF_8));

  /** A layer that, like Serf, requires the local name to be free before a join. */
  public static final Layer GUARDED =
      new Layer() {
        @Override
        public Bytes localState() {
          return Bytes.EMPTY;
        }

        @Override
        public Bytes ackPayload() {
          return Bytes.NIL;
        }

        @Override
        public long beside() {
          return 0;
        }

        @Override
        public Bytes stateOf(Set<String> names) {
          return Bytes.EMPTY;
        }

        @Override
        public boolean guardsName() {
          return true;
        }
      };

  public final RecordedEffects out = new RecordedEffects();
  public final SwimContext core;
  public final Rules rules;
  public long now = 1_000_000;

  /** How many confirmations shorten a suspicion that a test sets up: none in a group of two. */
  public int confirmations;

  public Fixture(ProtocolConfig config) {
    this("self", OWN, config);
  }

  public Fixture(String name, MemberAddress address, ProtocolConfig config) {
    core = new SwimContext(name, PLAIN, config, new Random(7), ENCODER);
    rules = new Rules(core, List.of());
    core.self().entry(add(name, address, MemberState.ALIVE, 1, Bytes.EMPTY));
  }

  public Entry add(
      String name, MemberAddress address, MemberState state, long incarnation, Bytes meta) {
    Entry entry = core.members().create(new Identity(name, address, meta, PLAIN));
    entry.incarnation(incarnation);
    entry.since(now);
    core.members().show(entry, true);
    core.members().become(entry, state, now);
    if (state == MemberState.SUSPECT) {
      entry.suspicion(new Suspicion("x", now, confirmations, 4_000, 24_000));
    }
    return entry;
  }

  /** An announced member at 10.0.0.number, alive at incarnation 3. */
  public Entry ours(String name, int number) {
    MemberAddress address = MemberAddress.parse("10.0.0." + number + ":7946");
    Entry entry = add(name, address, MemberState.ALIVE, 3, Bytes.EMPTY);
    entry.mark(Entry.Mark.ANNOUNCED, true);
    return entry;
  }

  /** Lets the review of the watch streams that is planned take place; one is planned if none is. */
  public void reviewWatches() {
    rules.watches().changed(out);
    rules.woken(now, out.review, out);
  }

  public LayerDoor layerDoor() {
    return new LayerDoor(core, rules);
  }
}
