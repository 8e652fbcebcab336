package io.gossip.core.protocol.sync;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Digest;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Run;
import io.gossip.core.message.Signature;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.context.OwnWord;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.core.protocol.table.ViewDigest;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Repairs the differences from another peer's member list in two requests, without transferring the
 * whole list. The first compares one digest per bucket and returns the member digests of the
 * buckets that differ. The second exchanges the members that differ.
 */
public final class ViewRepair {
  /** The limit on member digests in one response, set by the wire format. */
  private static final int MAX_MARKS = 4_096;

  /** The limit on members in one message. The rest waits for the next repair. */
  private static final int MAX_MEMBERS = 1_024;

  /** The limit on the upper layer's state in one message. More needs a full push/pull. */
  private static final int MAX_LAYER_BYTES = 2 * 1024 * 1024;

  /** Receives the other peer's digest when a repair ends. */
  public interface DigestListener {
    void received(long now, Entry other, Digest theirs, Effects out);
  }

  private final SwimContext context;
  private final Streams streams;
  private final PushPulls pushPulls;
  private String partner = "";
  private int size;
  private boolean immediate;
  private boolean silently;
  private boolean lastFailed;

  public ViewRepair(SwimContext context, Streams streams, PushPulls pushPulls) {
    this.context = context;
    this.streams = streams;
    this.pushPulls = pushPulls;
  }

  /**
   * Starts a repair, unless one is in progress.
   *
   * @param immediate whether to proceed even if updates may still be in transit
   */
  boolean start(Entry other, boolean immediate, Effects out) {
    return start(other, immediate, false, out);
  }

  /** Starts an immediate repair after a join. What it transfers is not gossiped again. */
  boolean startSilently(Entry other, Effects out) {
    return start(other, true, true, out);
  }

  private boolean start(Entry other, boolean immediate, boolean silent, Effects out) {
    if (!partner.isEmpty()) {
      return false;
    }
    this.immediate = immediate;
    silently = silent;
    lastFailed = false;
    partner = other.name();
    size = Buckets.size(context.members().known());
    Digest own = OwnWord.digest(context);
    List<Long> sums = new Buckets(context.members(), size).sums();
    ViewMessage request =
        new ViewMessage.Buckets(context.self().name, own.view(), own.layer(), sums);
    streams.open(Streams.Purpose.REPAIR, other.address(), request, out);
    return true;
  }

  /** Handles the response to either request. */
  public void answered(long now, ViewMessage response, DigestListener listener, Effects out) {
    Entry other = context.members().get(partner);
    partner = "";
    if (other == null || !other.name().equals(response.from())) {
      return;
    }
    if (response instanceof ViewMessage.Marks marks) {
      if (marks.settled() || (immediate && !marks.buckets().isEmpty())) {
        exchangeMembers(marks, other, out);
      } else {
        listener.received(now, other, new Digest(marks.digest(), marks.layer()), out);
      }
    } else if (response instanceof ViewMessage.Entries entries) {
      context.rumours().silent(silently);
      merge(now, entries, other, out);
      context.rumours().silent(false);
      listener.received(now, other, new Digest(entries.digest(), entries.layer()), out);
    }
  }

  /** Handles a request that got no usable response. */
  public void failed() {
    partner = "";
    lastFailed = true;
  }

  /** Whether the last repair failed, and so revealed nothing about the other peer. */
  boolean lastFailed() {
    return lastFailed;
  }

  /** Converts a push/pull response to the compact format, unless that would lose information. */
  public GossipMessage compact(PushPull response) {
    boolean fits =
        response.nodes().size() <= MAX_MEMBERS && response.userState().length() <= MAX_LAYER_BYTES;
    if (!fits || !response.nodes().stream().allMatch(ViewRepair::fitsCompactFormat)) {
      return response;
    }
    Digest digest = OwnWord.digest(context);
    return new ViewMessage.Entries(
        context.self().name,
        digest.view(),
        digest.layer(),
        List.of(),
        response.nodes(),
        response.userState());
  }

  private static boolean fitsCompactFormat(NodeState node) {
    Announcement said =
        node.announcement().without(Speaker.class).without(Signature.class).without(Run.class);
    return said.fields().isEmpty() && !node.meta().isNil();
  }

  /** The member list in a response of either format, or {@code null} if it has none. */
  public static @Nullable PushPull memberList(GossipMessage response) {
    if (response instanceof ViewMessage.Entries compact) {
      return expand(compact);
    }
    return response instanceof PushPull exchange ? exchange : null;
  }

  /** Converts the compact format back to a push/pull, and marks the entry of its sender. */
  public static PushPull expand(ViewMessage.Entries compact) {
    List<NodeState> nodes = new ArrayList<>(compact.nodes().size());
    for (NodeState node : compact.nodes()) {
      boolean unmarked =
          node.name().equals(compact.from()) && node.announcement().field(Speaker.class) == null;
      nodes.add(unmarked ? node.with(new Speaker()) : node);
    }
    return new PushPull(false, nodes, compact.layerState());
  }

  /** The response to a request, or {@code null} if it is invalid or not from a known peer. */
  public @Nullable ViewMessage serve(long now, ViewMessage request, Effects out) {
    Entry other = context.members().get(request.from());
    if (other == null
        || !context.isConfirmedPeer(other)
        || !context.config().detection().digests()) {
      return null;
    }
    if (request instanceof ViewMessage.Buckets digests) {
      return Integer.bitCount(digests.buckets().size()) == 1 ? compare(now, digests) : null;
    }
    return request instanceof ViewMessage.Entries entries
        ? respond(now, entries, other, out)
        : null;
  }

  private ViewMessage compare(long now, ViewMessage.Buckets request) {
    Buckets own = new Buckets(context.members(), request.buckets().size());
    List<Long> sums = own.sums();
    List<Long> differing = new ArrayList<>();
    List<Long> marks = new ArrayList<>();
    for (int i = 0; i < sums.size(); i++) {
      boolean fits = marks.size() + own.bucket(i).size() <= MAX_MARKS;
      if (fits && !sums.get(i).equals(request.buckets().get(i))) {
        differing.add((long) i);
        own.bucket(i).forEach(entry -> marks.add(ViewDigest.whole(entry)));
      }
    }
    Digest digest = OwnWord.digest(context);
    boolean settled = now - context.members().digest().changedAt() >= Agreement.waitMillis(context);
    return new ViewMessage.Marks(
        context.self().name, digest.view(), digest.layer(), settled, differing, marks);
  }

  /** Sends the local members that differ, and requests the remote ones. */
  private void exchangeMembers(ViewMessage.Marks marks, Entry other, Effects out) {
    if (!other.announced()) {
      return;
    }
    partner = other.name();
    Buckets own = new Buckets(context.members(), size);
    Set<Long> theirs = new HashSet<>(marks.marks());
    Set<Long> wanted = new TreeSet<>(marks.marks());
    List<NodeState> nodes = new ArrayList<>();
    Set<String> names = new TreeSet<>();
    for (long bucket : marks.buckets()) {
      for (Entry entry : own.bucket(bucket)) {
        long mark = ViewDigest.whole(entry);
        wanted.remove(mark);
        if (!theirs.contains(mark) && nodes.size() < MAX_MEMBERS) {
          addMember(entry, nodes, names);
        }
      }
    }
    ViewMessage request = entries(wanted.stream().limit(MAX_MEMBERS).toList(), nodes, names);
    streams.open(Streams.Purpose.REPAIR, other.address(), request, out);
  }

  /** Collects the response before merging the request, so that each peer sees both versions. */
  private ViewMessage respond(long now, ViewMessage.Entries entries, Entry other, Effects out) {
    Set<Long> wanted = new HashSet<>(entries.wanted());
    List<NodeState> nodes = new ArrayList<>();
    Set<String> names = new TreeSet<>();
    for (Entry entry : wanted.isEmpty() ? List.<Entry>of() : context.members().ring()) {
      boolean asked = nodes.size() < MAX_MEMBERS && wanted.contains(ViewDigest.whole(entry));
      if (asked && entry.present()) {
        addMember(entry, nodes, names);
      }
    }
    for (NodeState node : entries.nodes()) {
      Entry entry = context.members().get(node.name());
      if (entry != null && !entry.present() && entry.incarnation() > 0 && names.add(entry.name())) {
        nodes.add(pushPulls.state(entry));
      }
    }
    merge(now, entries, other, out);
    return entries(List.of(), nodes, names);
  }

  private void addMember(Entry entry, List<NodeState> nodes, Set<String> names) {
    nodes.add(pushPulls.state(entry));
    names.add(entry.name());
  }

  private ViewMessage entries(List<Long> wanted, List<NodeState> nodes, Set<String> names) {
    Digest digest = OwnWord.digest(context);
    Bytes layer = context.layer().stateOf(names);
    return new ViewMessage.Entries(
        context.self().name,
        digest.view(),
        digest.layer(),
        wanted,
        nodes,
        layer.length() > MAX_LAYER_BYTES ? Bytes.EMPTY : layer);
  }

  private void merge(long now, ViewMessage.Entries entries, Entry other, Effects out) {
    PushPull theirs = new PushPull(false, entries.nodes(), entries.layerState());
    // Each partner counts as a separate accuser, which shortens the suspicion of a missed failure.
    pushPulls.merge(now, theirs, other.address(), other.name(), out);
  }

  /** The present members, partitioned by the hash of their names. */
  private static final class Buckets {
    /** The approximate number of members per bucket. */
    private static final int PER_BUCKET = 4;

    private static final int MIN = 16;
    private static final int MAX = 1_024;

    private final List<List<Entry>> buckets;

    /** Partitions the members into {@code size} buckets, which must be a power of two. */
    Buckets(Members members, int size) {
      buckets = new ArrayList<>(size);
      for (int i = 0; i < size; i++) {
        buckets.add(new ArrayList<>(PER_BUCKET));
      }
      for (Entry entry : members.ring()) {
        if (entry.present()) {
          long name = new Hash64().add(entry.name()).value();
          buckets.get((int) (name & (size - 1))).add(entry);
        }
      }
    }

    /** The number of buckets for a cluster size. */
    static int size(int members) {
      int wanted = Integer.highestOneBit(members / PER_BUCKET + 1);
      return Math.max(MIN, Math.min(MAX, wanted));
    }

    List<Entry> bucket(long number) {
      return number < 0 || number >= buckets.size() ? List.of() : buckets.get((int) number);
    }

    /** The sum of the member digests in each bucket. */
    List<Long> sums() {
      Long[] sums = new Long[buckets.size()];
      for (int i = 0; i < sums.length; i++) {
        sums[i] = buckets.get(i).stream().mapToLong(ViewDigest::whole).sum();
      }
      return Arrays.asList(sums);
    }
  }
}
