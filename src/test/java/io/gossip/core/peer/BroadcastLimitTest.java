package io.gossip.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.WrittenPage;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The size limit of a broadcast has no constant, so the manual is compared with a real peer. */
class BroadcastLimitTest {
  private static final Pattern ROW =
      Pattern.compile(
          "\\|Message to all members or a channel \\|One packet: about ([\\d,]+) bytes");

  @ParameterizedTest
  @ValueSource(strings = {"", "orders"})
  void theManualStatesTheLimitRoundedDownToHundreds(String channel) throws IOException {
    Matcher row = ROW.matcher(Files.readString(WrittenPage.file("limits")));
    assertTrue(row.find(), "the page has no row for broadcasts");
    int documented = Integer.parseInt(row.group(1).replace(",", ""));
    Peer peer = TestPeer.alone();
    PeerEffects out = new SilentEffects();
    peer.start(1_000, out);

    peer.sendToChannel(1_000, Bytes.wrap(new byte[documented]), channel, () -> {}, out);
    Bytes larger = Bytes.wrap(new byte[documented + 100]);
    LimitExceeded refused =
        assertThrows(
            LimitExceeded.class, () -> peer.sendToChannel(1_000, larger, channel, () -> {}, out));
    assertEquals(documented, refused.limit() / 100 * 100);
  }
}
