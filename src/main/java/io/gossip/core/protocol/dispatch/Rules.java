package io.gossip.core.protocol.dispatch;

import io.gossip.core.message.Alive;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.broadcast.EagerPush;
import io.gossip.core.protocol.broadcast.Gossiper;
import io.gossip.core.protocol.broadcast.LazyPush;
import io.gossip.core.protocol.context.Contacts;
import io.gossip.core.protocol.context.Maintenance;
import io.gossip.core.protocol.context.Packer;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.detection.BlockedPaths;
import io.gossip.core.protocol.detection.CutDetector;
import io.gossip.core.protocol.detection.Inquests;
import io.gossip.core.protocol.detection.Prober;
import io.gossip.core.protocol.detection.Relays;
import io.gossip.core.protocol.detection.Watches;
import io.gossip.core.protocol.membership.AddressCheck;
import io.gossip.core.protocol.membership.AliveRule;
import io.gossip.core.protocol.membership.ClaimVerifier;
import io.gossip.core.protocol.membership.DeadRule;
import io.gossip.core.protocol.membership.Leaver;
import io.gossip.core.protocol.membership.Reaper;
import io.gossip.core.protocol.membership.Refutation;
import io.gossip.core.protocol.membership.RejectedPorts;
import io.gossip.core.protocol.membership.SuspectRule;
import io.gossip.core.protocol.sync.Agreement;
import io.gossip.core.protocol.sync.CatchUp;
import io.gossip.core.protocol.sync.LeftBehind;
import io.gossip.core.protocol.sync.NameGuard;
import io.gossip.core.protocol.sync.PreviousCluster;
import io.gossip.core.protocol.sync.PushPulls;
import io.gossip.core.protocol.sync.Reconnector;
import io.gossip.core.protocol.sync.Rejoiner;
import io.gossip.core.protocol.sync.SeedOutcomes;
import io.gossip.core.protocol.sync.SeedWaits;
import io.gossip.core.protocol.sync.UnseenMembers;
import io.gossip.core.protocol.sync.ViewRepair;
import io.gossip.core.protocol.table.Entry;
import java.util.List;

/** Builds all rules of one peer on its core and hands each wakeup to the one that asked for it. */
public final class Rules {
  private final Streams streams = new Streams();
  private final Contacts contacts;
  private final Refutation refutation;
  private final AliveRule aliveRule;
  private final SuspectRule suspectRule;
  private final DeadRule deadRule;
  private final AddressCheck addressCheck;
  private final Reaper reaper;
  private final Maintenance maintenance;
  private final Relays relays;
  private final Prober prober;
  private final CutDetector cuts;
  private final BlockedPaths paths;
  private final Packer packer;
  private final EagerPush eagerPush;
  private final ClaimVerifier claimVerifier;
  private final LazyPush lazyPush;
  private final Gossiper gossiper;
  private final PushPulls pushPulls;
  private final ViewRepair viewRepair;
  private final Agreement agreement;
  private final CatchUp catchUp;
  private final Inquests inquests;
  private final RejectedPorts rejectedPorts;
  private final NameGuard nameGuard;
  private final Reconnector reconnector;
  private final Watches watches;
  private final Rejoiner rejoiner;
  private final SeedWaits seedWaits;
  private final PreviousCluster previous;
  private final LeftBehind leftBehind;
  private final UnseenMembers unseen;
  private final Leaver leaver;
  private final StreamServer server;
  private final StreamClient client;

  public Rules(SwimContext core, List<String> seeds) {
    packer = new Packer(core);
    contacts = new Contacts(core);
    refutation = new Refutation(core);
    addressCheck = new AddressCheck(core, streams);
    reaper = new Reaper(core);
    maintenance = new Maintenance(core);
    claimVerifier = new ClaimVerifier(core, streams);
    rejectedPorts = new RejectedPorts(core, streams);
    aliveRule =
        new AliveRule(
            core,
            refutation,
            addressCheck,
            reaper,
            maintenance,
            contacts,
            claimVerifier,
            rejectedPorts);
    suspectRule = new SuspectRule(core, refutation);
    deadRule = new DeadRule(core, refutation, suspectRule);
    relays = new Relays(core, packer);
    eagerPush = new EagerPush(core, streams, contacts);
    lazyPush = new LazyPush(core, contacts);
    gossiper = new Gossiper(core, packer, lazyPush, contacts);
    pushPulls =
        new PushPulls(core, streams, aliveRule, addressCheck, suspectRule, deadRule, contacts);
    viewRepair = new ViewRepair(core, streams, pushPulls);
    agreement = new Agreement(core, viewRepair);
    catchUp = new CatchUp(core, viewRepair, agreement);
    inquests = new Inquests(core, streams, suspectRule, deadRule, rejectedPorts);
    unseen = new UnseenMembers(core, streams);
    leftBehind = new LeftBehind(core, streams);
    SeedOutcomes outcomes = new SeedOutcomes(seeds);
    previous = new PreviousCluster(core, streams, seeds, outcomes, unseen, leftBehind);
    nameGuard = new NameGuard(core, streams, pushPulls, previous);
    reconnector = new Reconnector(core, streams, nameGuard, previous, leftBehind);
    paths = new BlockedPaths(core, streams);
    cuts = new CutDetector(core, packer, streams, suspectRule, inquests, agreement);
    prober =
        new Prober(
            core, packer, suspectRule, reaper, streams, agreement, inquests, contacts, paths, cuts);
    watches = new Watches(core, streams, inquests, prober, contacts, paths);
    rejoiner =
        new Rejoiner(core, streams, pushPulls, nameGuard, reconnector, previous, outcomes, seeds);
    seedWaits = new SeedWaits(core, contacts, deadRule);
    leaver = new Leaver(core, deadRule, streams, packer);
    server = new StreamServer(core, pushPulls, nameGuard, viewRepair, watches, contacts);
    client =
        new StreamClient(
            streams,
            pushPulls,
            prober,
            cuts,
            viewRepair,
            inquests,
            agreement,
            catchUp,
            contacts,
            rejoiner,
            reconnector,
            unseen,
            claimVerifier,
            paths,
            addressCheck,
            aliveRule,
            seedWaits);
  }

  public void start(Effects out) {
    prober.start(out);
    pushPulls.start(out);
    reaper.start(out);
    rejoiner.start(out);
  }

  public void woken(long now, Wakeup wakeup, Effects out) {
    switch (wakeup) {
      case Wakeup.ProbeDue _ -> {
        prober.due(now, out);
        rejectedPorts.due(now, out);
        reconnector.pingOverUdp(out);
        rejoiner.pingSeeds(out);
        nameGuard.due(out);
        unseen.due(now, out);
        leftBehind.due(out);
        paths.due(out);
      }
      case Wakeup.PingLate late -> prober.pingLate(now, late.seqNo(), out);
      case Wakeup.RelaysLate late -> prober.relaysLate(now, late.seqNo(), out);
      case Wakeup.SweepDue _ -> cuts.due(now, out);
      case Wakeup.ProbeOver over -> prober.over(now, over.seqNo(), out);
      case Wakeup.RelayLate late -> relays.late(late.seqNo(), out);
      case Wakeup.AddressSilent silent -> moved(now, addressCheck.silent(silent.seqNo(), out), out);
      case Wakeup.SuspicionOver over -> deadRule.suspicionOver(now, over, out);
      case Wakeup.LastCallDue due -> suspectRule.lastCall().due(due, out);
      case Wakeup.AwayOver over -> maintenance.over(now, over, out);
      case Wakeup.LeaveUnheard _ -> leaver.unheard(now, out);
      case Wakeup.GreetingDue _ -> contacts.due(out);
      case Wakeup.GossipDue _ -> gossiper.due(now, out);
      case Wakeup.RumoursDue _ -> eagerPush.due(now, out);
      case Wakeup.PushPullDue _ -> pushPulls.due(out);
      case Wakeup.ViewsDiffer differ -> agreement.due(now, differ, out);
      case Wakeup.CatchUpDue due -> catchUp.due(now, due, out);
      case Wakeup.InquestDue due -> probe(now, inquests.due(now, due, out), out);
      case Wakeup.WatchDue due -> watches.due(now, due.number(), out);
      case Wakeup.RejoinDue due -> rejoiner.due(due.number(), out);
      case Wakeup.ListingDue _ -> rejoiner.checkSeeds(now, out);
      case Wakeup.ReapDue _ -> reaper.due(now, out);
      case Wakeup.LeaveOver over -> leaver.over(over.number(), out);
      case Wakeup.ResponsivenessDue _, Wakeup.OfLayer _ -> {} // Swim and the layers handle these.
    }
  }

  /** To be called after every input. */
  public void settleContacts(Effects out) {
    if (contacts.takeEstranged()) {
      watches.estranged(out);
    }
    if (contacts.takeMet()) {
      watches.met(out);
      contacts.release(streams, out);
    }
  }

  private void probe(long now, Entry unclear, Effects out) {
    if (unclear != null) {
      prober.atOnce(now, unclear, out);
    }
  }

  private void moved(long now, Alive claim, Effects out) {
    if (claim != null) {
      aliveRule.takeOver(now, claim, out);
    }
  }

  public BlockedPaths paths() {
    return paths;
  }

  public Streams streams() {
    return streams;
  }

  public Contacts contacts() {
    return contacts;
  }

  public Refutation refutation() {
    return refutation;
  }

  public AliveRule aliveRule() {
    return aliveRule;
  }

  public SuspectRule suspectRule() {
    return suspectRule;
  }

  public DeadRule deadRule() {
    return deadRule;
  }

  public AddressCheck addressCheck() {
    return addressCheck;
  }

  public Maintenance maintenance() {
    return maintenance;
  }

  public Relays relays() {
    return relays;
  }

  public Prober prober() {
    return prober;
  }

  public CutDetector cuts() {
    return cuts;
  }

  public Packer packer() {
    return packer;
  }

  public EagerPush eagerPush() {
    return eagerPush;
  }

  public LazyPush lazyPush() {
    return lazyPush;
  }

  public Gossiper gossiper() {
    return gossiper;
  }

  public PushPulls pushPulls() {
    return pushPulls;
  }

  public RejectedPorts rejectedPorts() {
    return rejectedPorts;
  }

  public Inquests inquests() {
    return inquests;
  }

  public Reconnector reconnector() {
    return reconnector;
  }

  public Watches watches() {
    return watches;
  }

  public Agreement agreement() {
    return agreement;
  }

  public PreviousCluster previous() {
    return previous;
  }

  public LeftBehind leftBehind() {
    return leftBehind;
  }

  SeedWaits seedWaits() {
    return seedWaits;
  }

  public Rejoiner rejoiner() {
    return rejoiner;
  }

  public UnseenMembers unseen() {
    return unseen;
  }

  public Leaver leaver() {
    return leaver;
  }

  public StreamServer server() {
    return server;
  }

  public StreamClient client() {
    return client;
  }
}
