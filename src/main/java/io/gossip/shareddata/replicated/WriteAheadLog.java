package io.gossip.shareddata.replicated;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a scan of {@code raft.db-wal} found; see <a
 * href="https://www.sqlite.org/fileformat2.html#walformat">the format</a>. SQLite takes the first
 * invalid frame for the end of the log. That is correct only within the last transaction, which a
 * crash may have torn. A frame that continues a commit frame proves that the commit was flushed.
 *
 * @param commits the number of transactions that SQLite will find
 * @param positions those pages of these transactions that end like the page of the {@link Position}
 * @param damage why SQLite would miss a flushed transaction; {@code null} if nothing shows that
 */
record WriteAheadLog(int commits, List<Page> positions, @Nullable String damage) {
  record Page(long number, Position position) {}

  private static final int HEADER_BYTES = 32;
  private static final int FRAME_HEADER_BYTES = 24;
  private static final int SECTOR_BYTES = 512;
  private static final int MAX_PAGE_BYTES = 65_536;

  /** Its lowest bit is set if the checksums read big-endian words. */
  private static final int MAGIC = 0x377f0682;

  // Offsets in the header
  private static final int PAGE_SIZE = 8;
  private static final int SALT = 16;
  private static final int CHECKSUM = 24;

  // Offsets in a frame
  private static final int COMMIT = 4;
  private static final int FRAME_SALT = 8;
  private static final int FRAME_CHECKSUM = 16;

  static WriteAheadLog scan(Path log) throws IOException {
    // The header is flushed before any frame, so it can be torn only while it is alone.
    if (!Files.exists(log) || Files.size(log) <= HEADER_BYTES) {
      return new WriteAheadLog(0, List.of(), null);
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(log))) {
      ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
      ByteOrder order = header.getInt(0) == MAGIC ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
      int pageBytes = header.getInt(PAGE_SIZE);
      boolean intact =
          (header.getInt(0) & ~1) == MAGIC
              && pageBytes >= SECTOR_BYTES
              && pageBytes <= MAX_PAGE_BYTES
              && Integer.bitCount(pageBytes) == 1
              && checksum(0, header.slice(0, CHECKSUM).order(order)) == header.getLong(CHECKSUM);
      return intact
          ? scanFrames(in, header, order)
          : new WriteAheadLog(0, List.of(), "its header is invalid");
    }
  }

  private static WriteAheadLog scanFrames(InputStream in, ByteBuffer header, ByteOrder order)
      throws IOException {
    int pageBytes = header.getInt(PAGE_SIZE);
    byte[] bytes = new byte[FRAME_HEADER_BYTES + pageBytes];
    ByteBuffer frame = ByteBuffer.wrap(bytes);
    List<Page> positions = new ArrayList<>();
    int committedPositions = 0;
    int commits = 0;
    long firstInvalid = 0;
    long previous = header.getLong(CHECKSUM);
    boolean followsCommit = false;
    String damage = null;
    for (long offset = HEADER_BYTES;
        damage == null && in.readNBytes(bytes, 0, bytes.length) == bytes.length;
        offset += bytes.length) {
      boolean current = frame.getLong(FRAME_SALT) == header.getLong(SALT);
      boolean commit = frame.getInt(COMMIT) != 0;
      long sum = checksum(previous, frame.slice(0, FRAME_SALT).order(order));
      sum = checksum(sum, frame.slice(FRAME_HEADER_BYTES, pageBytes).order(order));
      previous = frame.getLong(FRAME_CHECKSUM);
      boolean valid = current && frame.getInt(0) != 0 && sum == previous;

      if (firstInvalid == 0 && valid) {
        Position position = Position.decode(bytes);
        if (position != null) {
          positions.add(new Page(frame.getInt(0), position));
        }
        if (commit) {
          commits++;
          committedPositions = positions.size();
        }
      } else if (firstInvalid == 0) {
        firstInvalid = offset;
      } else if (valid && followsCommit) {
        damage = "flushed transactions follow the invalid frame at byte " + firstInvalid;
      }
      // If a sector ends between the two, a torn frame can combine a new salt with an old mark.
      followsCommit = current && commit && (valid || (offset + FRAME_SALT) % SECTOR_BYTES != 0);
    }
    return new WriteAheadLog(commits, positions.subList(0, committedPositions), damage);
  }

  /** Continues SQLite's checksum, whose two halves are packed as they are stored. */
  private static long checksum(long previous, ByteBuffer words) {
    int first = (int) (previous >>> 32);
    int second = (int) previous;
    while (words.hasRemaining()) {
      first += words.getInt() + second;
      second += words.getInt() + first;
    }
    return ((long) first << 32) | Integer.toUnsignedLong(second);
  }

  /** The positions that the transactions stored in the given page, oldest first. */
  List<Position> positionsIn(long page) {
    return positions.stream().filter(each -> each.number == page).map(Page::position).toList();
  }
}
