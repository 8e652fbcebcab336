package io.gossip.shareddata.replicated;

import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.raft.store.StoredReplica;
import io.gossip.shareddata.raft.store.StoredState;
import io.gossip.shareddata.replicated.StorageErrors.Damage;
import io.gossip.shareddata.replicated.StorageErrors.InUse;
import io.gossip.storage.sqlite.SqliteLibrary;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of writing a snapshot file from the data directory of a stopped node.
 *
 * @param damage why writes may be missing from the file; {@code null} if the directory is intact
 */
public record DirectoryExport(long dataId, @Nullable String damage) {
  private record Contents(StoredState state, @Nullable String damage) {}

  /**
   * Writes the file, and leaves the directory unchanged. Blocks.
   *
   * @param allowDamaged whether to export the readable part of a damaged directory
   * @param scratch where SQLite's library is unpacked if the temporary directory forbids code
   * @throws IOException with a message for the operator
   */
  public static DirectoryExport write(
      Path directory, boolean allowDamaged, Path scratch, OutputStream out) throws IOException {
    EngineVersion.require();
    Path file = directory.toAbsolutePath().resolve(SqliteDisk.FILE);
    if (!Files.exists(file)) {
      throw new IOException(file + " does not exist, or is not accessible to this user");
    }
    SqliteLibrary.load(scratch);
    Contents contents;
    try {
      contents = read(file, allowDamaged);
    } catch (InUse e) {
      throw new IOException(
          "it is in use. Stop its node first, or run gossip snapshot save --local", e);
    } catch (Damage e) {
      throw unreadable(e.finding());
    }
    String id = contents.state.id();
    StoredReplica replica = contents.state.takeReplica();
    DataCopy copy =
        id == null || replica == null ? null : replica.finish(new OfflineHost(id, new Random()));
    if (id == null || replica == null || copy == null) {
      throw contents.damage != null
          ? unreadable(contents.damage)
          : new IOException(
              "it holds no copy of the shared data. Try the directory of a voter, or a"
                  + " subdirectory named replaced-*");
    }
    SnapshotFormat.Encoder pages =
        new SnapshotFormat.Encoder(new Backup(copy, id, copy.state().time()));
    while (pages.hasNext()) {
      out.write(pages.next());
    }
    return new DirectoryExport(replica.log().group().dataId(), contents.damage);
  }

  private static Contents read(Path file, boolean allowDamaged) throws IOException {
    DirectoryClaim claim = new DirectoryClaim(file);
    try (claim;
        ReadOnlyDisk disk = ReadOnlyDisk.open(file)) {
      try {
        return new Contents(disk.readVerified(PositionFile.read(file)), null);
      } catch (Damage e) {
        if (!allowDamaged) {
          throw new IOException(
              e.finding() + ". Add --allow-damaged to export what is still readable", e);
        }
        return salvage(disk.database(), e.finding());
      }
    } catch (SQLException e) {
      throw StorageErrors.explain(file, e);
    }
  }

  private static Contents salvage(RaftDatabase database, String damage) throws IOException {
    try {
      database.tolerateTruncation();
      return new Contents(Storage.read(new SalvagedDisk(database)).contents(), damage);
    } catch (IllegalArgumentException | SQLException e) {
      throw unreadable(damage);
    }
  }

  private static IOException unreadable(String damage) {
    return new IOException(
        damage + ", and no data is readable. Try the directory of another voter");
  }
}
