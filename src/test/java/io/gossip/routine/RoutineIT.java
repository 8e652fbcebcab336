package io.gossip.routine;

import static io.gossip.harness.ProcessCluster.log;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.ChildJvm;
import io.gossip.NoRetry;
import io.gossip.Seeds;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.interop.InstalledProgram;
import io.gossip.soak.Release;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes each production example through the routine work of its life, under steady requests. See
 * {@code internals/simulation.adoc} for the steps and the system properties.
 */
@NoRetry
@Timeout(900)
class RoutineIT {
  private static final String PREVIOUS_RELEASE = System.getProperty("routine.from", Release.LATEST);

  private enum Step {
    ROLLBACK,
    ROTATION,
    SEEDS,
    ADDRESSES,
    SCALING,
    STALE_SEEDS,
    LOST_HOST,
    SAME_NAME,
    SMALLER_RETURN
  }

  private interface Work {
    void doWith(Operator operator) throws Exception;
  }

  private final Random random = new Random(Seeds.first());

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @BeforeEach
  void requirePrograms() throws InterruptedException {
    Stream.of("curl", "haproxy", "nft", "openssl", "prometheus", "sqlite3")
        .forEach(InstalledProgram::assume);
    assumeTrue(NetworkNamespaces.problem().isEmpty(), "network namespaces need root and iproute2");
  }

  @Test
  void theProductionExampleStartsInOrder() throws Exception {
    run(new StorefrontExample(), operator -> operator.startInOrder(current()));
  }

  @Test
  void theManagersExampleStartsInOrder() throws Exception {
    run(new ShopExample(), operator -> operator.startInOrder(current()));
  }

  @Test
  void theProductionExampleSurvivesRoutineWork() throws Exception {
    live(new StorefrontExample());
  }

  @Test
  void theManagersExampleSurvivesRoutineWork() throws Exception {
    live(new ShopExample());
  }

  @Test
  void theProductionExampleWithSharedDataSurvivesRoutineWork() throws Exception {
    live(new SharedDataExample());
  }

  @Test
  void theProductionExampleGetsSharedDataInARollout() throws Exception {
    SharedDataExample example = new SharedDataExample();
    String current = current();
    String withoutData =
        current + File.pathSeparator + new StorefrontExample().resources().toAbsolutePath();
    run(
        example,
        operator -> {
          operator.startWithoutSharedData(withoutData);
          operator.enableSharedData(current);
        });
  }

  /** The previous release creates the cluster, so that the upgrade finds the data that it wrote. */
  private void live(Example example) throws Exception {
    // Its own configuration file hides today's, which may have options that it rejects.
    String previous =
        Release.classPath(PREVIOUS_RELEASE)
            + File.pathSeparator
            + Release.directory(PREVIOUS_RELEASE, example.resources());
    String current = current();
    List<Step> steps = steps();
    log("Steps: %s", steps);
    run(
        example,
        operator -> {
          operator.startPreviousRelease(previous);
          operator.upgrade(current);
          for (Step step : steps) {
            log("Beginning %s", step);
            switch (step) {
              case ROLLBACK -> {
                operator.rollBack(previous);
                operator.upgrade(current);
              }
              case ROTATION -> operator.rotateKey();
              case SEEDS -> operator.replaceSeeds();
              case ADDRESSES -> operator.changeAddresses();
              case SCALING -> operator.scaleOutAndIn();
              case STALE_SEEDS -> operator.startWithStaleSeeds();
              case LOST_HOST -> operator.replaceLostHost();
              case SAME_NAME -> {
                operator.replaceStoppingMember();
                operator.replaceKilledMember();
              }
              case SMALLER_RETURN -> operator.returnWithFewerMembers();
            }
            operator.restartAMember();
          }
          operator.backUpAndRestore();
        });
  }

  private List<Step> steps() {
    String chosen = System.getProperty("routine.steps");
    if (chosen != null) {
      return Stream.of(chosen.split(",", -1)).map(Step::valueOf).toList();
    }
    List<Step> steps = new ArrayList<>(List.of(Step.values()));
    Collections.shuffle(steps, random);
    return Collections.unmodifiableList(steps);
  }

  private static String current() throws Exception {
    String commit = System.getProperty("routine.to");
    return commit == null ? ChildJvm.classPath() : Release.classPath(commit);
  }

  private void run(Example example, Work work) throws Exception {
    log("Logs and data: %s", folder);
    try (Site site = new Site(folder, example);
        LoadBalancer balancer = new LoadBalancer(site, example);
        Alerts alerts = new Alerts(folder);
        Traffic traffic = new Traffic(example, balancer)) {
      Observer observer = new Observer(site, example, traffic, alerts);
      work.doWith(new Operator(site, example, balancer, observer, random));
      observer.assertNoFaults();
    } catch (AssertionError e) {
      throw new AssertionError("With seed " + Seeds.first() + ": " + e.getMessage(), e);
    }
  }
}
