package io.gossip.storage;

import io.gossip.bus.internal.Addresses;
import io.gossip.config.input.OptionRule;
import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Options of {@link StorageVerticle}. Setters reject an invalid value with {@link
 * IllegalArgumentException}.
 */
@DataObject
@JsonGen(publicConverter = false)
public final class StorageOptions {
  /** Storage kind: a SQLite database. */
  public static final String SQLITE = "sqlite";

  /** Storage kind: a JSON Lines file. */
  public static final String FILE = "file";

  /** Storage kind: no persistence. */
  public static final String MEMORY = "memory";

  public static final String DEFAULT_ADDRESS = Addresses.DEFAULT_PREFIX;
  public static final String DEFAULT_KIND = SQLITE;
  public static final String DEFAULT_FILE = "gossip.db";
  public static final int DEFAULT_HISTORY_DAYS = 30;
  public static final int DEFAULT_HISTORY_MAX_EVENTS = 100_000;
  public static final int DEFAULT_BATCH_MILLIS = 250;
  public static final int DEFAULT_QUEUE_LIMIT = 10_000;
  public static final int DEFAULT_INCARNATION_BLOCK = 1000;

  private String address = DEFAULT_ADDRESS;
  private String kind = DEFAULT_KIND;
  private String file = DEFAULT_FILE;
  private int historyDays = DEFAULT_HISTORY_DAYS;
  private int historyMaxEvents = DEFAULT_HISTORY_MAX_EVENTS;
  private int batchMillis = DEFAULT_BATCH_MILLIS;
  private int queueLimit = DEFAULT_QUEUE_LIMIT;
  private int incarnationBlock = DEFAULT_INCARNATION_BLOCK;
  private boolean keepTags;

  /** Creates the default options. */
  public StorageOptions() {}

  /** Copies other options. */
  public StorageOptions(StorageOptions other) {
    address = other.address;
    kind = other.kind;
    file = other.file;
    historyDays = other.historyDays;
    historyMaxEvents = other.historyMaxEvents;
    batchMillis = other.batchMillis;
    queueLimit = other.queueLimit;
    incarnationBlock = other.incarnationBlock;
    keepTags = other.keepTags;
  }

  /**
   * Creates options from JSON. Missing fields keep their defaults.
   *
   * @throws IllegalArgumentException if a field is unknown, has the wrong type or is out of range
   */
  public StorageOptions(JsonObject json) {
    StorageOptionsConverter.fromJson(OptionRule.typed(json, StorageOptions.class), this);
  }

  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    StorageOptionsConverter.toJson(this, json);
    return json;
  }

  public String getAddress() {
    return address;
  }

  /** Prefix of the event bus addresses, which must match the peer's. Defaults to {@code gossip}. */
  public StorageOptions setAddress(String address) {
    this.address = new Addresses(address).prefix();
    return this;
  }

  public String getKind() {
    return kind;
  }

  /**
   * Backend: {@code sqlite} (default), {@code file} (JSON Lines, also held in memory) or {@code
   * memory}.
   */
  public StorageOptions setKind(String kind) {
    this.kind = OptionRule.oneOf("kind", kind, List.of(SQLITE, FILE, MEMORY));
    return this;
  }

  public String getFile() {
    return file;
  }

  /**
   * Path of the database or file. Each peer needs its own. Missing directories are created.
   * Defaults to {@code gossip.db}.
   */
  public StorageOptions setFile(String file) {
    if (file == null || file.isBlank()) {
      throw OptionRule.broken("file", "be a path", '"' + file + '"');
    }
    try {
      Path.of(file);
    } catch (InvalidPathException e) { // without a locale no name may have letters beyond ASCII
      throw OptionRule.broken("file", "be a valid path (" + e.getReason() + ")", '"' + file + '"');
    }
    this.file = file;
    return this;
  }

  public int getHistoryDays() {
    return historyDays;
  }

  /** Retention period of events in days, from 1 to 36,500. Defaults to 30. */
  public StorageOptions setHistoryDays(int historyDays) {
    this.historyDays = OptionRule.range("historyDays", historyDays, 1, 36_500);
    return this;
  }

  public int getHistoryMaxEvents() {
    return historyMaxEvents;
  }

  /** Maximum number of stored events, from 0 to 100,000,000. Defaults to 100,000. */
  public StorageOptions setHistoryMaxEvents(int historyMaxEvents) {
    this.historyMaxEvents = OptionRule.range("historyMaxEvents", historyMaxEvents, 0, 100_000_000);
    return this;
  }

  public int getBatchMillis() {
    return batchMillis;
  }

  /**
   * How long changes are collected before they are written, from 1 to 60,000 ms. Larger values
   * cause fewer commits; smaller values lose less in a crash. Defaults to 250.
   */
  public StorageOptions setBatchMillis(int batchMillis) {
    this.batchMillis = OptionRule.range("batchMillis", batchMillis, 1, 60_000);
    return this;
  }

  public int getQueueLimit() {
    return queueLimit;
  }

  /** Maximum number of rows waiting to be written, from 10 to 1,000,000. Defaults to 10,000. */
  public StorageOptions setQueueLimit(int queueLimit) {
    this.queueLimit = OptionRule.range("queueLimit", queueLimit, 10, 1_000_000);
    return this;
  }

  public int getIncarnationBlock() {
    return incarnationBlock;
  }

  /**
   * Number of incarnations reserved at a time, from 2 to 1,000,000. Each start skips to the next
   * block. Smaller blocks cause more writes while the peer refutes suspicions. Defaults to 1,000.
   */
  public StorageOptions setIncarnationBlock(int incarnationBlock) {
    this.incarnationBlock = OptionRule.range("incarnationBlock", incarnationBlock, 2, 1_000_000);
    return this;
  }

  public boolean isKeepTags() {
    return keepTags;
  }

  /**
   * Whether tags that were set or removed at run time stay so after a restart. A tag whose
   * configured value has changed since the last start follows the configuration. Defaults to {@code
   * false}, so that the peer starts with its configured tags.
   */
  public StorageOptions setKeepTags(boolean keepTags) {
    this.keepTags = keepTags;
    return this;
  }
}
