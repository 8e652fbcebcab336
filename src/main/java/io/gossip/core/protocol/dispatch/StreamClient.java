package io.gossip.core.protocol.dispatch;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Alive;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Source;
import io.gossip.core.message.ViewMessage;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.Transport;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.detection.BlockedPaths;
import io.gossip.core.protocol.detection.CutDetector;
import io.gossip.core.protocol.detection.Inquests;
import io.gossip.core.protocol.detection.Prober;
import io.gossip.core.protocol.membership.AddressCheck;
import io.gossip.core.protocol.membership.AliveRule;
import io.gossip.core.protocol.membership.ClaimVerifier;
import io.gossip.core.protocol.sync.Agreement;
import io.gossip.core.protocol.sync.CatchUp;
import io.gossip.core.protocol.sync.PushPulls;
import io.gossip.core.protocol.sync.Reconnector;
import io.gossip.core.protocol.sync.Rejoiner;
import io.gossip.core.protocol.sync.SeedWaits;
import io.gossip.core.protocol.sync.UnseenMembers;
import io.gossip.core.protocol.sync.ViewRepair;

/** Takes the answers to streams that we opened. */
public final class StreamClient {
  private final Streams streams;
  private final PushPulls pushPulls;
  private final Prober prober;
  private final CutDetector cuts;
  private final ViewRepair viewRepair;
  private final Inquests inquests;
  private final Agreement agreement;
  private final CatchUp catchUp;
  private final Contacts contacts;
  private final Rejoiner rejoiner;
  private final Reconnector reconnector;
  private final UnseenMembers unseen;
  private final ClaimVerifier claimVerifier;
  private final BlockedPaths paths;
  private final AddressCheck addressCheck;
  private final AliveRule aliveRule;
  private final SeedWaits seedWaits;

  StreamClient(
      Streams streams,
      PushPulls pushPulls,
      Prober prober,
      CutDetector cuts,
      ViewRepair viewRepair,
      Inquests inquests,
      Agreement agreement,
      CatchUp catchUp,
      Contacts contacts,
      Rejoiner rejoiner,
      Reconnector reconnector,
      UnseenMembers unseen,
      ClaimVerifier claimVerifier,
      BlockedPaths paths,
      AddressCheck addressCheck,
      AliveRule aliveRule,
      SeedWaits seedWaits) {
    this.seedWaits = seedWaits;
    this.addressCheck = addressCheck;
    this.aliveRule = aliveRule;
    this.paths = paths;
    this.unseen = unseen;
    this.claimVerifier = claimVerifier;
    this.rejoiner = rejoiner;
    this.reconnector = reconnector;
    this.contacts = contacts;
    this.streams = streams;
    this.pushPulls = pushPulls;
    this.prober = prober;
    this.cuts = cuts;
    this.viewRepair = viewRepair;
    this.inquests = inquests;
    this.agreement = agreement;
    this.catchUp = catchUp;
  }

  public void answered(long now, long token, GossipMessage answer, Effects out) {
    Streams.Open stream = streams.close(token);
    if (stream == null) {
      paths.streamAnswered(token);
      rejoiner.pingAnswered(token, out);
      reconnector.answered(token, answer, out);
      return;
    }
    if (stream.purpose().guards()) {
      rejoiner.answered(now, token, answer, out);
      return;
    }
    if (stream.purpose() == Streams.Purpose.RECONNECT) {
      reconnector.answered(token, answer, out);
      return;
    }
    if (stream.purpose() == Streams.Purpose.OWN_WORD) {
      NodeState said = claimVerifier.answered(stream.to(), answer);
      if (said != null) {
        pushPulls.saidItself(now, said, stream.to(), out);
      }
      return;
    }
    if (stream.purpose() == Streams.Purpose.OLD_ADDRESS) {
      Alive confirmed = addressCheck.answered(token, answer, out);
      if (confirmed != null) {
        aliveRule.takeOver(now, confirmed, out);
      }
      return;
    }
    if (stream.purpose() == Streams.Purpose.UNSEEN) {
      unseen.answered(now, stream.to(), answer, out);
      return;
    }
    String problem = "";
    boolean outside = false;
    PushPull exchange = stream.purpose().exchanges() ? ViewRepair.memberList(answer) : null;
    if (exchange != null) {
      outside = pushPulls.outside(exchange);
      problem = pushPulls.mergeAnswer(now, exchange, stream.to(), stream.purpose().joins(), out);
    } else if (answer instanceof Ack ack && stream.purpose().pings()) {
      acked(stream, ack, out);
    } else if (answer instanceof ViewMessage repair && stream.purpose() == Streams.Purpose.REPAIR) {
      viewRepair.answered(now, repair, agreement::heard, out);
    } else {
      problem = Streams.problem(answer);
    }
    if (stream.purpose().joins()) {
      rejoiner.outcomes().responded(stream.to(), problem);
    }
    if (problem.isEmpty() && stream.purpose().joins()) {
      if (outside) {
        out.joined(stream.to());
      }
      catchUp.joined(stream.to(), out);
      if (rejoiner.search().outnumbered()) {
        seedWaits.ask(stream.to(), out);
      }
    }
    end(token, stream, problem, out);
  }

  private void acked(Streams.Open stream, Ack ack, Effects out) {
    contacts.heard(contacts.sender(Source.NONE, stream.to()), ack.announcement().announced());
    inquests.accepted(stream.to());
    if (stream.purpose() == Streams.Purpose.TCP_PING) {
      prober.tcpAcked(ack.seqNo());
      cuts.acked(ack.seqNo());
    } else if (stream.purpose() == Streams.Purpose.INQUEST) {
      inquests.connected(stream.seqNo(), out);
    } else {
      inquests.met(stream.to());
    }
  }

  public void failed(long now, long token, StreamFailure why, String detail, Effects out) {
    Streams.Open stream = streams.close(token);
    if (stream != null) {
      paths.failed(stream.to(), Transport.TCP);
      String problem = detail.isEmpty() ? why.text() : detail;
      if (stream.purpose().joins() || stream.purpose() == Streams.Purpose.NAME_LOOK) {
        rejoiner.outcomes().failed(stream.to(), why, detail);
      }
      if (stream.purpose().guards()) {
        rejoiner.failed(now, token, problem, out);
      } else if (stream.purpose() == Streams.Purpose.RECONNECT) {
        reconnector.failed(token, why);
      } else if (stream.purpose() == Streams.Purpose.OWN_WORD) {
        claimVerifier.failed(stream.to());
      } else if (stream.purpose() == Streams.Purpose.OLD_ADDRESS) {
        addressCheck.failed(token, out);
      } else if (stream.purpose() == Streams.Purpose.TCP_PING) {
        prober.tcpFailed(now, stream.seqNo(), why, out);
        cuts.tcpFailed(now, stream.seqNo(), why, out);
      } else if (stream.purpose() == Streams.Purpose.INQUEST && why == StreamFailure.REFUSED) {
        inquests.refused(now, stream.seqNo(), out);
      } else if (stream.purpose() == Streams.Purpose.INQUEST && why == StreamFailure.RESET) {
        inquests.broke(now, stream.seqNo(), out);
      } else if (stream.purpose() == Streams.Purpose.RECHECK && why == StreamFailure.REFUSED) {
        inquests.refusedAgain(now, stream.to());
      } else if (stream.purpose() == Streams.Purpose.REPAIR && why == StreamFailure.RESET) {
        // Whoever compares nothing with us may hold us for gone: only a full exchange helps.
        streams.open(Streams.Purpose.PUSH_PULL, stream.to(), pushPulls.request(false), out);
      }
      end(token, stream, problem, out);
    }
  }

  private void end(long token, Streams.Open stream, String problem, Effects out) {
    if (stream.purpose() == Streams.Purpose.REPAIR && !problem.isEmpty()) {
      viewRepair.failed();
    }
    if (stream.purpose() == Streams.Purpose.PUSH_PULL) {
      pushPulls.ended(token, problem.isEmpty());
    }
    if (stream.purpose() == Streams.Purpose.JOIN) {
      out.joinEnded(token, stream.to(), problem);
    }
  }
}
