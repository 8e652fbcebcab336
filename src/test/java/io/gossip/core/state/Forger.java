package io.gossip.core.state;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateSignature;
import io.gossip.member.Bytes;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** An attacker that has seen all of an owner's updates, and recombines them. */
final class Forger {
  private final Random random;
  private final List<OfOwner> heard = new ArrayList<>();

  Forger(Random random) {
    this.random = random;
  }

  void hear(OfOwner change) {
    heard.add(change);
  }

  private OfOwner any() {
    return heard.get(random.nextInt(heard.size()));
  }

  /** Combines parts of two genuine updates, sometimes with an addition. */
  OfOwner next() {
    OfOwner one = any();
    OfOwner other = any();
    List<Item> items = new ArrayList<>((random.nextBoolean() ? one : other).items());
    int what = random.nextInt(5);
    if (what == 0) {
      items.addAll(other.items());
    } else if (what == 1 && !items.isEmpty()) {
      items.remove(random.nextInt(items.size()));
    } else if (what == 2) {
      items.add(item("k" + random.nextInt(6), Bytes.ofText("false"), one.to().next()));
    } else if (what == 3) {
      items.replaceAll(item -> item(item.key(), item.value(), item.version()));
    }
    StateSignature by = one.signature();
    by = random.nextInt(3) == 0 ? by.ofChange(other.signature().change()) : by;
    by = random.nextInt(3) == 0 ? by.ofKeys(Bytes.EMPTY) : by;
    StateVersion floor = (random.nextBoolean() ? one : other).floor();
    StateVersion from = (random.nextBoolean() ? one : other).from();
    StateVersion to = random.nextInt(4) == 0 ? other.to() : one.to();
    return new OfOwner(one.owner(), floor, from, to, 0, items, by);
  }

  private Item item(String key, Bytes value, StateVersion version) {
    return new Item(key, value, version, random.nextInt(50_000), "");
  }
}
