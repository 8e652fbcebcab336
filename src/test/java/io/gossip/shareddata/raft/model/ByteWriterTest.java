package io.gossip.shareddata.raft.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Bytes;
import org.junit.jupiter.api.Test;

class ByteWriterTest {
  @Test
  void smallAndLargeValuesKeepTheirOrder() {
    String small = "01".repeat(127);
    String large = "02".repeat(128);
    String larger = "03".repeat(300);
    ByteWriter out =
        new ByteWriter()
            .bytes(Bytes.ofHex(large))
            .bytes(Bytes.ofHex(larger))
            .bytes(Bytes.ofHex(small))
            .number(5)
            .bytes(Bytes.ofHex(large));
    String expected = "8001" + large + "ac02" + larger + "7f" + small + "05" + "8001" + large;

    assertEquals(expected, out.done().hex());
    byte[] frame = new byte[out.length() + 2];
    out.copyTo(frame, 1);
    assertEquals("00" + expected + "00", Bytes.wrap(frame).hex());
    assertEquals(expected + "06", out.number(6).done().hex());
  }

  @Test
  void aNestedWriterIsEncodedLikeItsBytes() {
    assertEquals(
        mixed().bytes(mixed().done()).number(9).done(), mixed().bytes(mixed()).number(9).done());
  }

  @Test
  void theFirstBytesCanEndAnywhere() {
    Bytes all = mixed().done();

    for (int count = 0; count <= all.length(); count++) {
      assertEquals(all.slice(0, count), mixed().first(count));
    }
  }

  private static ByteWriter mixed() {
    return new ByteWriter()
        .text("abc".repeat(50))
        .text("de".repeat(60))
        .text("fg".repeat(70))
        .text("the end");
  }
}
