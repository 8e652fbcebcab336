package io.gossip.core.serf;

import io.gossip.core.message.TagCodec;
import io.gossip.core.message.serf.ConflictResponse;
import io.gossip.core.message.serf.KeyRequest;
import io.gossip.core.message.serf.KeyResponse;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.SerfMessage;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Answers the queries that Serf asks for itself (serf §8): about names and keys. */
public final class InternalQueries {
  /** What an answer takes beside its payload and the name of who answers. */
  private static final int OVERHEAD = 128;

  private static final int SIGNATURE = 128;

  static final String CONFLICT = "_serf_conflict";
  static final String INSTALL_KEY = "_serf_install-key";
  static final String USE_KEY = "_serf_use-key";
  static final String REMOVE_KEY = "_serf_remove-key";
  static final String LIST_KEYS = "_serf_list-keys";

  /** Asks what a peer knows of a member, its name the payload: ours alone, and sent to few. */
  public static final String WHY = "_serf_gossip_why";

  private final Ground ground;
  private final Answers answers;
  private final Keys keys;
  private final TagCodec tags;

  InternalQueries(Ground ground, Answers answers, Keys keys, TagCodec tags) {
    this.ground = ground;
    this.answers = answers;
    this.keys = keys;
    this.tags = tags;
  }

  /** Whether a query is one that peers which sign do sign, and answer with their signature. */
  static boolean aboutKeys(String query) {
    return switch (query) {
      case INSTALL_KEY, USE_KEY, REMOVE_KEY, LIST_KEYS -> true;
      default -> false;
    };
  }

  void answer(long now, Query query, SerfEffects out) {
    switch (query.name()) {
      case CONFLICT -> conflict(now, query, out);
      case INSTALL_KEY, USE_KEY, REMOVE_KEY, LIST_KEYS -> respond(now, query, key(query), out);
      // _serf_ping wants the ack only, and so does whatever a later Serf may ask.
      default -> {}
    }
  }

  private void conflict(long now, Query query, SerfEffects out) {
    String name = query.payload().text();
    if (name.equals(ground.self())) {
      return;
    }
    MemberRecord member = ground.door().member(now, name);
    ConflictResponse answer =
        member == null
            ? ConflictResponse.UNKNOWN
            : new ConflictResponse(
                name,
                member.address(),
                member.versions(),
                status(member.state()),
                tags.decode(member.meta()));
    respond(now, query, answer, out);
  }

  private KeyResponse key(Query query) {
    try {
      needAsker(query);
      Bytes key = requested(query);
      switch (query.name()) {
        case INSTALL_KEY -> keys.install(key);
        case USE_KEY -> keys.use(key);
        case REMOVE_KEY -> keys.remove(key);
        default -> {
          return list();
        }
      }
      return new KeyResponse(true, "", List.of(), "");
    } catch (RuntimeException e) {
      return new KeyResponse(false, String.valueOf(e.getMessage()), List.of(), "");
    }
  }

  /** Old agents do not say who they are, only where. */
  private void needAsker(Query query) {
    String name = query.sourceNode();
    String asker = name.isEmpty() ? ground.door().nameAt(query.source()) : name;
    if (!ground.door().said(asker == null ? "" : asker, query.signature(), query.words())) {
      throw new IllegalArgumentException("not signed with the key that " + asker + " is known by");
    }
  }

  private Bytes requested(Query query) {
    if (query.name().equals(LIST_KEYS)) {
      return Bytes.EMPTY;
    }
    SerfMessage request = ground.codec().decode(query.payload()).orElse(null);
    if (request instanceof KeyRequest key) {
      return key.key();
    }
    throw new IllegalArgumentException("no key in the request");
  }

  private KeyResponse list() {
    if (!keys.encrypted()) {
      return new KeyResponse(false, "encryption is off", List.of(), "");
    }
    List<String> texts = new ArrayList<>();
    for (Bytes key : keys.all()) {
      texts.add(Base64.getEncoder().encodeToString(key.toArray()));
    }
    List<Bytes> restored = keys.restoredIfUnsaved();
    String message = restored.isEmpty() ? "" : UnsavedKeys.message(restored);
    return new KeyResponse(true, message, texts, texts.get(0));
  }

  /** An answer must fit. */
  private void respond(long now, Query query, SerfMessage answer, SerfEffects out) {
    int name = ground.self().getBytes(StandardCharsets.UTF_8).length;
    int overhead = OVERHEAD + name + (ground.door().signs() ? SIGNATURE : 0);
    int room = ground.config().queryBytes() - overhead;
    SerfMessage fitting = answer;
    SerfMessage shorter = shortened(answer);
    while (ground.codec().encode(fitting).length() > room && !shorter.equals(fitting)) {
      fitting = shorter;
      shorter = shortened(fitting);
    }
    Bytes payload = ground.codec().encode(fitting);
    if (answer instanceof KeyResponse) {
      answers.sendSigned(now, query, payload, out);
    } else {
      answers.send(now, query, 0, payload, out);
    }
  }

  /**
   * With fewer keys and a word that says so, or without the tags of a member whose address matters;
   * the same if nothing can be left out.
   */
  private static SerfMessage shortened(SerfMessage answer) {
    if (answer instanceof ConflictResponse owner) {
      return new ConflictResponse(
          owner.name(), owner.address(), owner.versions(), owner.status(), Map.of());
    }
    if (answer instanceof KeyResponse list && list.keys().size() > 1) {
      List<String> fewer = list.keys().subList(0, list.keys().size() - 1);
      String message = "truncated key list: the first " + fewer.size();
      return new KeyResponse(list.result(), message, fewer, list.primaryKey());
    }
    return answer;
  }

  private static int status(MemberState state) {
    return switch (state) {
      case ALIVE, SUSPECT -> 1;
      case LEAVING -> 2;
      case LEFT -> 3;
      case DEAD -> 4;
    };
  }
}
