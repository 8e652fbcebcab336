package io.gossip.stack;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.replicated.RaftHost;
import io.gossip.stack.Setup.Backend;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes keep their data in memory, and the only voter crashes while it issues numbers. */
@LongSimulation
class SoleVoterTest {
  private static final int CALLERS = 16;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRecoveryAfterItsRestartRepeatsNoNumber(boolean callersOnVoter) {
    List<Long> repeated = new ArrayList<>();
    for (long seed = 0; seed < 10; seed++) {
      repeated.add(repeatedNumbers(seed, callersOnVoter));
    }
    assertThat(repeated).as("the repeated numbers of each seed").containsOnly(0L);
  }

  private static long repeatedNumbers(long seed, boolean callersOnVoter) {
    Setup setup = Setup.of(Backend.MEMORY, 2).through(Setup.Entry.START);
    Cluster cluster = new Cluster(setup, Platform.PLAIN, new Random(seed));
    List.of(cluster.add(true), cluster.add(true)).forEach(cluster::start);
    cluster.time.run(10_000);
    Machine voter = machine(cluster, true);
    Machine survivor = machine(cluster, false);

    List<Long> issued = new ArrayList<>();
    AppProcess caller = (callersOnVoter ? voter : survivor).process;
    for (int i = 0; i < CALLERS; i++) {
      count(caller, voter.process, issued);
    }
    cluster.time.run(200 + cluster.random.nextInt(200));
    new Accidents(cluster).restart(voter, true, 1_000, same -> {});
    cluster.time.run(10_000);

    long next = cluster.await(10_000, counter(survivor.process).incrementAndGet());
    assertThat(issued).hasSizeGreaterThan(CALLERS);
    return issued.size() - issued.stream().filter(number -> number < next).distinct().count();
  }

  private static Machine machine(Cluster cluster, boolean votes) {
    return cluster.machines.stream()
        .filter(each -> votes(each.process.node.raft) == votes)
        .findAny()
        .orElseThrow();
  }

  private static boolean votes(RaftHost host) {
    GroupView view = requireNonNull(requireNonNull(host.inUse()).status().group());
    return view.voterNodes().equals(List.of(host.self()));
  }

  private static Counter counter(AppProcess process) {
    return process.cluster.await(1_000, process.node.agreement.counter("invoices"));
  }

  private static void count(AppProcess caller, AppProcess voter, List<Long> issued) {
    caller
        .node
        .agreement
        .counter("invoices")
        .compose(Counter::incrementAndGet)
        .onSuccess(
            number -> {
              issued.add(number);
              if (voter.up()) {
                caller.after(1, () -> count(caller, voter, issued));
              }
            });
  }
}
