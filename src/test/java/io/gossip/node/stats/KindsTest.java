package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Carried;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Nack;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Wave;
import io.gossip.member.Bytes;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class KindsTest {
  private final Counters counters = new Counters();
  private final Kinds kinds = new Kinds(counters, "messages.in.");

  @Test
  void nestedMessagesAreCountedToo() {
    Encoded rumour = new Encoded(new Suspect(1, "a", "b"), new byte[1]);
    Wave wave = new Wave("z", List.of(rumour, rumour));
    kinds.add(new Ping(1, "a", Source.NONE, Announcement.of(new Carried(wave))));
    kinds.add(new Ping(2, "a", Source.NONE, Announcement.PLAIN));
    kinds.add(new Ack(2, Bytes.NIL, Announcement.PLAIN));
    kinds.add(new Nack(3));
    assertEquals(
        new JsonObject()
            .put("messages.in.ack", 1L)
            .put("messages.in.nack", 1L)
            .put("messages.in.ping", 2L)
            .put("messages.in.suspect", 2L)
            .put("messages.in.wave", 1L),
        counters.toJson());
  }
}
