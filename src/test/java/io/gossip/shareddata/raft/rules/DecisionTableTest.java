package io.gossip.shareddata.raft.rules;

import static io.gossip.shareddata.raft.rules.Action.Simple.ADOPT;
import static io.gossip.shareddata.raft.rules.Action.Simple.CLOSE;
import static io.gossip.shareddata.raft.rules.Action.Simple.CONTINUE_ALONE;
import static io.gossip.shareddata.raft.rules.Action.Simple.DROP_SPARE;
import static io.gossip.shareddata.raft.rules.Action.Simple.ERASE;
import static io.gossip.shareddata.raft.rules.Action.Simple.NONE;
import static io.gossip.shareddata.raft.rules.Action.Simple.PASS_COPY;
import static io.gossip.shareddata.raft.rules.Action.Simple.PROMISE;
import static io.gossip.shareddata.raft.rules.Action.Simple.PROPOSE;
import static io.gossip.shareddata.raft.rules.Action.Simple.REFUSE_TO_START;
import static io.gossip.shareddata.raft.rules.Action.Simple.REQUEST_COMMIT;
import static io.gossip.shareddata.raft.rules.Action.Simple.RESUME;
import static io.gossip.shareddata.raft.rules.Action.Simple.STOP_REPLICA;
import static io.gossip.shareddata.raft.rules.Facts.OWN;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.shareddata.raft.data.WriteHistory;
import io.gossip.shareddata.raft.data.WriteHistory.Mark;
import io.gossip.shareddata.raft.message.BootstrapPaxos.Ballot;
import io.gossip.shareddata.raft.message.ControlMessage.Propose;
import io.gossip.shareddata.raft.message.NodeReport.Service;
import io.gossip.shareddata.raft.message.NodeReport.Verdict;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.rules.Action.Reason;
import io.gossip.shareddata.raft.rules.Action.StartReplica;
import io.gossip.shareddata.raft.rules.GroupFacts.Running;
import io.gossip.shareddata.raft.rules.GroupFacts.Spare;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * The rows of the table in {@code raft.adoc}, each with the changes that lead to another action.
 */
class DecisionTableTest {
  /** Ordered before the own group. */
  private static final Group SMALLER = new Group(1, 1, 400, "x", List.of("x"));

  /** Ordered after the own group. */
  private static final Group LARGER = new Group(1, 5, 500, "y", List.of("y"));

  private static final Group RECOVERED = new Group(2, 1, 300, "r", List.of("r"), OWN.dataId());

  /** A situation. Deriving another from it leaves it unchanged. */
  private record Given(Consumer<Facts> setup) {
    Given and(Consumer<Facts> change) {
      return new Given(setup.andThen(change));
    }

    Facts facts() {
      Facts facts = new Facts();
      setup.accept(facts);
      return facts;
    }

    Given does(Action expected) {
      assertEquals(expected, GroupRules.decide(facts().build(), facts().event));
      return this;
    }

    Given follows(Reason reason) {
      return does(new Action.Follow(facts().other().dataSet(), reason));
    }

    Given keeps(Group kept, Group discarded) {
      return does(
          new Action.Choose(new Verdict(kept.dataId(), List.of(discarded.origin()), false)));
    }

    Given reportsConflicts(int count, boolean overdue) {
      assertEquals(count, GroupRules.conflicts(facts().build(), overdue).size());
      return this;
    }
  }

  private static Given given(Consumer<Facts> setup) {
    return new Given(setup);
  }

  @Test
  void aRestartedNodeUsesOnlyTheExpectedData() {
    Given seated = given(f -> f.event = new Event.Restarted(OWN, false, true)).does(RESUME);
    seated.and(f -> f.dataId = OWN.dataId()).does(RESUME);
    seated
        .and(f -> f.dataId = 7)
        .does(REFUSE_TO_START)
        .and(f -> f.log = WriteHistory.EMPTY)
        .does(ERASE);
    given(f -> f.event = new Event.Restarted(OWN, false, false)).does(ADOPT);
  }

  @Test
  void aRestartedSoleVoterContinuesOnlyWithItsGroupsData() {
    given(f -> f.event = new Event.Restarted(RECOVERED, true, false))
        .does(CONTINUE_ALONE)
        .and(f -> f.holdsCopy = false)
        .does(ADOPT)
        .and(f -> f.event = new Event.Restarted(OWN, true, false))
        .does(CONTINUE_ALONE);
  }

  @Test
  void aNodeWithoutAGroupAdoptsOrProposesOneUnlessItsDataIdForbidsIt() {
    Given alone = given(f -> f.own = null).does(PROPOSE).reportsConflicts(0, true);
    alone.and(f -> f.dataId = 7).does(NONE);
    alone.and(f -> f.event = new Event.Tick(false)).does(NONE);
    alone.and(f -> f.event = new Event.Heard(OWN)).does(ADOPT).and(f -> f.dataId = 7).does(NONE);
    alone.and(f -> f.event = new Event.Invited(20)).does(NONE);
  }

  @Test
  void aVerdictMovesDurableDataOnlyIfAnOperatorGaveIt() {
    Given met = given(f -> f.meet(LARGER));
    Given judged =
        met.and(f -> f.verdicts.add(verdict(LARGER, OWN, false))).follows(Reason.VERDICT);
    judged.and(f -> f.own.durable = true).does(NONE);
    judged.and(f -> f.own.pinned = true).does(NONE);
    judged.and(f -> f.dataId = OWN.dataId()).does(NONE);
    judged.and(f -> f.verdicts.add(verdict(SMALLER, LARGER, false))).does(NONE);
    met.and(f -> f.verdicts.add(verdict(SMALLER, OWN, true))).does(NONE);
    met.and(f -> f.verdicts.add(verdict(LARGER, SMALLER, true))).does(NONE);
    met.and(f -> f.verdicts.add(verdict(LARGER, OWN, true)))
        .and(f -> f.own.durable = true)
        .follows(Reason.VERDICT);
  }

  private static Verdict verdict(Group kept, Group discarded, boolean commanded) {
    return new Verdict(kept.dataId(), List.of(discarded.origin()), commanded);
  }

  @Test
  void aNodeFollowsTheRecoveryThatItHasPromised() {
    given(f -> f.meet(RECOVERED)).does(NONE).and(f -> f.promised = 2).follows(Reason.RECOVERY);
    Given withoutCopy = given(f -> f.promised = 2).and(f -> f.holdsCopy = false);
    withoutCopy
        .and(f -> f.meet(new Group(2, 1, 300, "r", List.of("r"))))
        .follows(Reason.RECOVERY)
        .and(f -> f.holdsCopy = true)
        .does(NONE);
    withoutCopy.and(f -> f.meet(new Group(2, 1, 50, "r", List.of("r")))).does(NONE);
    withoutCopy.and(f -> f.promised = 1).and(f -> f.meet(LARGER)).does(NONE);
  }

  @Test
  void aNewcomerWithoutDataFollowsAWorkingGroup() {
    Given newcomer =
        given(f -> f.meet(SMALLER))
            .and(f -> f.own.settled = f.attached = f.holdsCopy = false)
            .and(f -> f.own.service = Service.DOWN)
            .and(f -> f.log = WriteHistory.EMPTY)
            .follows(Reason.NOTHING_LOST);
    newcomer.and(f -> f.attached = true).does(NONE);
    newcomer.and(f -> f.holdsCopy = true).does(NONE);
    newcomer.and(f -> f.log = f.own.history).does(NONE);
    newcomer.and(f -> f.own.service = Service.FOLLOWING).does(NONE);
    newcomer.and(f -> f.other().service = Service.DOWN).does(NONE);
    newcomer.and(f -> f.other().settled = false).does(NONE);
    newcomer.and(f -> f.other().history = WriteHistory.EMPTY).does(NONE);
  }

  @Test
  void aGroupYieldsToOneThatHasAllItsWrites() {
    Given ahead =
        given(f -> f.meet(RECOVERED).history = f.own.history.writing(new Mark(300, 9, 9)))
            .follows(Reason.NOTHING_LOST);
    ahead.and(f -> f.log = f.log.writing(new Mark(OWN.origin(), 6, 6))).does(NONE);
    ahead.and(f -> f.own.settled = false).does(NONE);
    ahead.and(f -> f.other().settled = false).does(NONE);
    ahead.and(f -> f.other().stop()).does(NONE);
  }

  @Test
  void ofGroupsWithEqualWritesTheWorkingThePinnedOrTheLaterOneStays() {
    given(f -> f.meet(RECOVERED).history = f.own.history)
        .does(NONE)
        .and(f -> f.own.service = Service.FOLLOWING)
        .follows(Reason.NOTHING_LOST);
    Given empty = given(f -> f.log = f.own.history = WriteHistory.EMPTY);
    empty
        .and(f -> f.meet(LARGER).history = WriteHistory.EMPTY)
        .follows(Reason.NOTHING_LOST)
        .and(f -> f.own.pinned = true)
        .does(NONE);
    empty
        .and(f -> f.meet(SMALLER).history = WriteHistory.EMPTY)
        .does(NONE)
        .and(f -> f.other().pinned = true)
        .follows(Reason.NOTHING_LOST);
  }

  @Test
  void aStoppedDurableGroupYieldsOnlyToItsSuccessor() {
    Given stopped = given(f -> f.own.stop()).and(f -> f.log = WriteHistory.EMPTY);
    stopped
        .and(f -> f.meet(SMALLER))
        .follows(Reason.NOTHING_LOST)
        .and(f -> f.own.durable = true)
        .does(NONE);
    stopped.and(f -> f.own.durable = true).and(f -> f.meet(RECOVERED)).follows(Reason.NOTHING_LOST);
  }

  @Test
  void oneNodeChoosesBetweenInMemoryGroupsThatHaveDiverged() {
    Given met =
        given(f -> f.meet(SMALLER))
            .keeps(OWN, SMALLER)
            .reportsConflicts(0, false)
            .reportsConflicts(1, true);
    met.and(f -> f.other().size = 2).keeps(SMALLER, OWN);
    met.and(f -> f.id = "b").does(NONE);
    met.and(f -> f.verdicts.add(verdict(LARGER, OWN, false))).does(NONE);
    met.and(f -> f.own.durable = true).does(NONE).reportsConflicts(1, false);
    met.and(f -> f.other().pinned = true)
        .does(NONE)
        .reportsConflicts(1, false)
        .and(f -> f.own.settled = false)
        .reportsConflicts(0, false);
    given(f -> f.meet(LARGER).holders = List.of()).keeps(OWN, LARGER);
  }

  @Test
  void aRecoveryPrevailsOnlyOverAGroupThatHasStoppedServing() {
    given(f -> f.meet(RECOVERED).holders = List.of())
        .and(f -> f.other().size = 9)
        .keeps(OWN, RECOVERED)
        .and(f -> f.own.size = 99)
        .and(f -> f.own.service = Service.DOWN)
        .keeps(RECOVERED, OWN);
  }

  @Test
  void aRemovedOrUnusableReplicaStops() {
    given(f -> {}).does(NONE);
    given(f -> f.running = Running.UNUSABLE).does(STOP_REPLICA);
    given(f -> f.own.voters("b", "c", "d"))
        .does(STOP_REPLICA)
        .and(f -> f.running = Running.NONE)
        .does(NONE);
  }

  @Test
  void aFirstVoterStartsItsReplicaOnce() {
    Given fresh =
        given(f -> f.running = Running.NONE)
            .does(NONE)
            .and(f -> f.latest = -1)
            .does(new StartReplica(0));
    fresh.and(f -> f.canHost = false).does(NONE);
    Given second =
        fresh
            .and(f -> f.id = "b")
            .does(NONE)
            .and(f -> f.headStartOver = true)
            .does(new StartReplica(0));
    second.and(f -> f.id = "d").does(NONE);
  }

  @Test
  void aSoleFirstVoterStartsOnlyWithTheDataOfAGroupThatHasNotRunYet() {
    Given founder =
        given(f -> f.own = new Facts.Side(RECOVERED))
            .and(f -> f.own.at(0, 0))
            .and(f -> f.id = "r")
            .and(f -> f.running = Running.NONE)
            .and(f -> f.latest = -1)
            .does(NONE)
            .and(f -> f.spare = Spare.SUPERSEDED)
            .does(new StartReplica(0));
    founder.and(f -> f.own.at(1, 0)).does(NONE);
    founder.and(f -> f.own.at(0, 1)).does(NONE);
  }

  @Test
  void anInvitationStartsAReplicaOnlyAfterThePreviousOneWasRemoved() {
    given(f -> f.event = new Event.Invited(8))
        .does(NONE)
        .and(f -> f.own.voters("b", "c"))
        .does(new StartReplica(8))
        .and(f -> f.latest = 8)
        .does(NONE);
  }

  @Test
  void aCopyIsDroppedOnlyWhenTheGroupDoesNotNeedIt() {
    given(f -> f.spare = Spare.SUPERSEDED)
        .does(DROP_SPARE)
        .and(f -> f.running = Running.CATCHING_UP)
        .does(NONE);
    Given removed = given(f -> f.running = Running.NONE).and(f -> f.own.voters("b", "c", "d"));
    for (Given copy :
        List.of(
            removed.and(f -> f.spare = Spare.SUPERSEDED).does(DROP_SPARE),
            removed.and(f -> f.erasable = true).does(ERASE))) {
      copy.and(f -> f.quorum = false).does(NONE);
      copy.and(f -> f.meet(LARGER)).does(NONE);
      copy.and(f -> f.own.service = Service.DOWN).does(NONE);
      copy.and(f -> f.own.at(0, 10)).does(NONE);
      copy.and(f -> f.own.voters("b", "c")).does(NONE);
      copy.and(f -> f.own.voters("a", "b", "c")).does(NONE);
    }
  }

  @Test
  void aCopyIsKeptUntilALeaderShowsACommitBeyondIt() {
    Given passed = given(f -> f.spare = Spare.UNCONFIRMED).does(REQUEST_COMMIT);
    passed.and(f -> f.running = Running.CATCHING_UP).does(NONE);
    passed.and(f -> f.own.at(0, 10)).does(NONE);
    passed
        .and(f -> f.running = Running.NONE)
        .and(f -> f.own.voters("b", "c", "d"))
        .and(f -> f.erasable = true)
        .does(REQUEST_COMMIT)
        .and(f -> f.event = new Event.Closing(false, false))
        .does(NONE)
        .and(f -> f.spare = Spare.SUPERSEDED)
        .does(CLOSE);
  }

  @Test
  void recoveryIsAutomaticOnlyIfTheDataCannotLiveOnElsewhere() {
    Given lost =
        given(f -> f.quorum = false).does(NONE).and(f -> f.votersEnded = true).does(PROPOSE);
    lost.and(f -> f.quorum = true).does(NONE);
    lost.and(f -> f.event = new Event.Tick(false)).does(NONE);
    lost.and(f -> f.own.durable = true).does(NONE).and(f -> f.declaredLost = true).does(PROPOSE);
    lost.and(f -> f.handedOver = true).does(NONE).and(f -> f.overdue = true).does(PROPOSE);
    lost.and(f -> f.meet(SMALLER).settled = false).does(NONE);
    given(f -> f.quorum = false).and(f -> f.overdue = true).does(PROPOSE);
  }

  private static Event proposal(long succession, Group group, GroupView lost, boolean commanded) {
    Propose propose = new Propose(new Ballot(succession, 1, "b"), group, lost, commanded);
    return new Event.Proposed(propose, commanded, false);
  }

  private static GroupView view(Group group, long index) {
    return new GroupView(group, 1, index, "b", group.voters(), List.of());
  }

  @Test
  void aNodeWithoutAGroupPromisesWhatItsDataIdAllows() {
    Given pinned =
        given(f -> f.own = null)
            .and(f -> f.event = proposal(1, null, null, false))
            .does(PROMISE)
            .and(f -> f.dataId = OWN.dataId())
            .does(NONE);
    pinned.and(f -> f.event = proposal(2, RECOVERED, view(OWN, 10), false)).does(PROMISE);
    pinned.and(f -> f.event = proposal(2, LARGER, view(OWN, 10), false)).does(NONE);
    pinned.and(f -> f.event = proposal(2, null, view(LARGER, 10), false)).does(NONE);
  }

  @Test
  void aNodeWithoutAQuorumPromisesTheSuccessorOfItsGroup() {
    Given lost =
        given(f -> f.quorum = false)
            .and(f -> f.event = proposal(2, null, view(OWN, 10), false))
            .does(PROMISE);
    lost.and(f -> f.event = proposal(1, null, view(OWN, 10), true)).does(NONE);
    lost.and(f -> f.event = proposal(2, null, view(LARGER, 10), true)).does(NONE);
    lost.and(f -> f.own.durable = true)
        .does(NONE)
        .and(f -> f.event = proposal(2, null, view(OWN, 9), true))
        .does(PROMISE);
    lost.and(f -> f.own.at(1, 11)).does(NONE).and(f -> f.overdue = true).does(PROMISE);
    lost.and(f -> f.event = proposal(2, null, null, false))
        .and(f -> f.holdsCopy = false)
        .does(NONE)
        .and(f -> f.overdue = true)
        .does(PROMISE)
        .and(f -> f.holdsCopy = true)
        .does(NONE);
  }

  @Test
  void aNodeThatSeesAQuorumPromisesOnlyIfItHasMissedAMembershipChange() {
    Given behind = given(f -> f.event = proposal(2, null, view(OWN, 11), false)).does(NONE);
    behind.and(f -> f.event = proposal(2, null, view(OWN, 11), true)).does(PROMISE);
    Given down = behind.and(f -> f.own.service = Service.DOWN).does(PROMISE);
    down.and(f -> f.own.at(1, 11)).does(NONE);
    down.and(f -> f.event = new Event.Proposed(((Event.Proposed) f.event).proposal(), false, true))
        .does(NONE);
  }

  @Test
  void aNodeClosesOnlyWhenItsCopyIsNotNeeded() {
    Given voter = given(f -> f.event = new Event.Closing(false, false)).does(NONE);
    voter.and(f -> f.event = new Event.Closing(true, false)).does(CLOSE);
    voter.and(f -> f.event = new Event.Closing(false, true)).does(PASS_COPY);
    voter.and(f -> f.own = null).does(CLOSE);
    Given idle = voter.and(f -> f.running = Running.NONE).does(CLOSE);
    idle.and(f -> f.latest = -1).does(NONE);
    idle.and(f -> f.quorum = false).does(NONE).and(f -> f.holdsCopy = false).does(CLOSE);
  }
}
