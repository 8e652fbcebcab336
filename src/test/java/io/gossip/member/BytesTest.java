package io.gossip.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class BytesTest {
  private static final byte[] CONTENT = {'a', (byte) 0xc3, (byte) 0xa4};

  private final byte[] array = {1, 2, 'a', (byte) 0xc3, (byte) 0xa4, 3};
  private final Bytes view = Bytes.wrap(array).view(1, 5).view(1, 3);

  @Test
  void aViewBehavesLikeACopyOfItsRange() {
    byte[] target = new byte[5];
    view.copyTo(target, 1);

    assertEquals(Bytes.copyOf(CONTENT), view);
    assertEquals(view, Bytes.copyOf(CONTENT));
    assertNotEquals(Bytes.wrap(array).view(1, 3), view);
    assertEquals(Arrays.hashCode(CONTENT), view.hashCode());
    assertArrayEquals(CONTENT, view.toArray());
    assertEquals("0061c3a400", Bytes.wrap(target).hex());
    assertEquals("61c3a4", view.hex());
    assertEquals("aä", view.text());
    assertEquals(0xc3, view.at(1));
    assertEquals("c3a4", view.slice(1, 2).hex());
  }

  @Test
  void aViewDoesNotRevealItsNeighbors() {
    assertThrows(IndexOutOfBoundsException.class, () -> view.at(-1));
    assertThrows(IndexOutOfBoundsException.class, () -> view.at(3));
    assertThrows(IndexOutOfBoundsException.class, () -> view.view(1, 3));
    assertThrows(IndexOutOfBoundsException.class, () -> view.slice(-1, 2));
    assertEquals("c3a400", view.slice(1, 3).hex());
  }

  @Test
  void onlyBytesThatNearlyFillTheirArrayAreStoredWithoutACopy() {
    byte[] frame = new byte[33];
    Bytes shared = Bytes.wrap(frame).view(0, 32).compact();
    Bytes copied = Bytes.wrap(frame).view(0, 32).view(0, 31).compact();
    frame[0] = 1;

    assertEquals("01" + "00".repeat(31), shared.hex());
    assertEquals("00".repeat(31), copied.hex());
  }

  @Test
  void comparesTheUnsignedBytesOfAView() {
    assertEquals(0, Bytes.compare(view, Bytes.copyOf(CONTENT)));
    assertEquals(1, Integer.signum(Bytes.compare(view, Bytes.ofHex("617fff"))));
    assertEquals(-1, Integer.signum(Bytes.compare(Bytes.ofHex("61c3"), view)));
  }

  @Test
  void aSliceDoesNotKeepItsSource() {
    Bytes slice = view.slice(0, 3);
    array[2] = 'b';

    assertEquals("bä", view.text());
    assertEquals("aä", slice.text());
  }
}
