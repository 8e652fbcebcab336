package io.gossip.bus.internal;

import io.gossip.bus.StateJson;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;

/**
 * The event bus addresses that a node consumes, with the number of handlers for each. A node hashes
 * them into up to 1,000 state keys, so that a new consumer costs one packet instead of the whole
 * list. Within a key, the addresses are sorted and prefix-compressed: {@code
 * {"run":"…","on":["0orders.new","7paid",3]}} means one handler for {@code orders.new} and three
 * for {@code orders.paid}.
 */
public final class Registrations {
  /** The prefix of the keys; the shard number follows. */
  public static final String KEY_PREFIX = "vertx.on.";

  /** The registrations of a node without consumers. */
  public static final Registrations NONE = new Registrations("", new String[0], new int[0]);

  /** The length of the shared prefix is encoded as one character, from this one to {@code ~}. */
  private static final char NONE_SHARED = '0';

  private static final int MOST_SHARED = '~' - NONE_SHARED;

  /**
   * As many as the state's key quota allows, so that a shard fits in a packet until the byte quota
   * is nearly used. Readers accept any address in any key and do not depend on this number, but an
   * address must stay in the same key while its node runs.
   */
  private static final int SHARDS = 1_000;

  private final String run;
  private final String[] addresses;
  private final int[] handlers;

  private Registrations(String run, String[] addresses, int[] handlers) {
    this.run = run;
    this.addresses = addresses;
    this.handlers = handlers;
  }

  /** The state key that an address belongs to. */
  public static String key(String address) {
    int hash = address.hashCode() * 0x9E3779B9; // spreads addresses that differ in one character
    return KEY_PREFIX + ((Integer.toUnsignedLong(hash) * SHARDS) >>> Integer.SIZE);
  }

  /** Whether a state key holds registrations. */
  public static boolean isKey(String key) {
    return key.startsWith(KEY_PREFIX);
  }

  /**
   * Encodes the value of one state key.
   *
   * @param handlers the number of handlers for each address, at least 1
   */
  public static Bytes encode(String run, SortedMap<String, Integer> handlers) {
    JsonArray on = new JsonArray();
    String before = "";
    for (Map.Entry<String, Integer> each : handlers.entrySet()) {
      String address = each.getKey();
      int shared = shared(before, address);
      on.add((char) (NONE_SHARED + shared) + address.substring(shared));
      if (each.getValue() != 1) {
        on.add(each.getValue());
      }
      before = address;
    }
    return StateJson.bytes(new JsonObject().put("run", run).put("on", on));
  }

  private static int shared(String before, String address) {
    int most = Math.min(MOST_SHARED, Math.min(before.length(), address.length()));
    int shared = 0;
    while (shared < most && before.charAt(shared) == address.charAt(shared)) {
      shared++;
    }
    // A prefix must not end inside a surrogate pair, which UTF-8 cannot encode in halves.
    return shared > 0 && Character.isHighSurrogate(address.charAt(shared - 1))
        ? shared - 1
        : shared;
  }

  /**
   * Decodes the value of one state key.
   *
   * @param one interns an address, because many nodes may consume it
   * @throws RuntimeException if the value is malformed
   */
  public static Registrations decode(Bytes value, UnaryOperator<String> one) {
    JsonObject json = JsonFormat.object(value);
    List<String> addresses = new ArrayList<>();
    int[] handlers = new int[json.getJsonArray("on").size()];
    String before = "";
    for (Object each : json.getJsonArray("on")) {
      if (each instanceof Number number) {
        handlers[addresses.size() - 1] = Math.max(1, number.intValue());
      } else {
        String text = (String) each;
        before = one.apply(before.substring(0, text.charAt(0) - NONE_SHARED) + text.substring(1));
        handlers[addresses.size()] = 1;
        addresses.add(before);
      }
    }
    return new Registrations(
        json.getString("run"),
        addresses.toArray(String[]::new),
        Arrays.copyOf(handlers, addresses.size()));
  }

  /** The run of the peer that published them, as in {@link VertxNode}. */
  public String run() {
    return run;
  }

  /** Returns the number of addresses. */
  public int size() {
    return addresses.length;
  }

  /** Returns the number of handlers for an address; 0 if it is not consumed. */
  public int handlers(String address) {
    int index = Arrays.binarySearch(addresses, address);
    return index < 0 ? 0 : handlers[index];
  }

  /** Passes each address and its number of handlers to the consumer. */
  public void forEach(ObjIntConsumer<String> each) {
    for (int i = 0; i < addresses.length; i++) {
      each.accept(addresses[i], handlers[i]);
    }
  }
}
