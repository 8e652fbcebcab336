package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NeedsPosix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the installer against mock package managers. */
@NeedsPosix("/bin/sh")
class InstallTestToolsTest {
  private static final String INSTALL = "src/build/install-test-tools.sh";
  private static final String POLICY = "usr/sbin/policy-rc.d";

  /** Like Debian's packages, adds services and starts them unless the policy forbids it. */
  private static final String APT =
      """
      [ "$1" = install ] || exit 0
      for service in prometheus pgbouncer; do
        echo unit >lib/systemd/system/$service.service
        usr/sbin/policy-rc.d $service start
        [ $? = 101 ] || systemctl start $service
      done
      """;

  private ScriptSandbox sandbox;

  @BeforeEach
  void machineWithNginx(@TempDir Path root) throws Exception {
    sandbox = new ScriptSandbox(root, INSTALL);
    sandbox.mock("bin/id", "echo 0");
    sandbox.mock("bin/apt-get", APT);
    sandbox.mock("bin/systemctl", "");
    sandbox.mock("bin/micromamba", "");
    sandbox.mock("usr/sbin/nginx", "");
    Files.createFile(sandbox.file("lib/systemd/system/nginx.service"));
  }

  @Test
  void installsMissingPackagesWithoutStartingTheirServices() throws Exception {
    sandbox.run(0, INSTALL);
    assertThat(sandbox.calls("apt-get").get(1))
        .contains(" serf", " haproxy", " pgbouncer")
        .doesNotContain("nginx");
    assertThat(sandbox.calls("systemctl"))
        .containsExactly(
            "systemctl disable pgbouncer.service", "systemctl disable prometheus.service");
    assertThat(sandbox.calls("micromamba")).hasSize(1);
    assertThat(sandbox.file(POLICY)).doesNotExist();
  }

  @Test
  void theGateInstallsOnlyItsOwnPrograms() throws Exception {
    sandbox.run(0, INSTALL + " gate");
    assertThat(sandbox.calls("apt-get").get(1))
        .endsWith("recommends chromium-headless-shell fonts-dejavu-core serf bsdutils iproute2");
    assertThat(sandbox.calls("micromamba"))
        .singleElement()
        .asString()
        .matches(".* --override-channels nodejs=[0-9.]+ shellcheck=[0-9.]+");
  }

  @Test
  void theWindowsSuiteInstallsOnlyWineAndItsJdk() throws Exception {
    sandbox.run(0, INSTALL + " windows");
    assertThat(sandbox.calls("apt-get").get(1)).endsWith("recommends wine wine64 iproute2");
    assertThat(sandbox.calls("micromamba"))
        .singleElement()
        .asString()
        .matches(".*/target/windows/jdk --platform=win-64 -c conda-forge .* openjdk=25[0-9.]+");
  }

  @Test
  void installsPinnedVersionsFromCondaForgeUntilTheyArePresent() throws Exception {
    sandbox.mock("bin/shellcheck", "");
    Files.createFile(sandbox.file("target/conda/conda-meta/shellcheck-0.1.0-0.json"));
    sandbox.run(0, INSTALL);
    String call = sandbox.calls("micromamba").get(0);
    List<String> packages =
        List.of(call.replaceFirst(".* -c conda-forge --override-channels ", "").split(" "));
    assertThat(packages)
        .contains("consul=1.7.3")
        .allMatch(each -> each.matches("[a-z-]+=[0-9]+[.][0-9]+[.][0-9]+"));

    for (String each : packages) {
      Files.createFile(
          sandbox.file("target/conda/conda-meta/" + each.replace('=', '-') + "-0.json"));
    }
    sandbox.run(0, INSTALL);
    assertThat(sandbox.calls("micromamba")).hasSize(1);
  }

  @Test
  void keepsAServiceThatWasSetUpWithoutItsPackage() throws Exception {
    Files.createFile(sandbox.file("etc/systemd/system/prometheus.service"));
    sandbox.run(0, INSTALL);
    assertThat(sandbox.calls("systemctl")).containsExactly("systemctl disable pgbouncer.service");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void restoresTheExistingPolicyEvenIfAptFails(int exitCode) throws Exception {
    Files.writeString(sandbox.file(POLICY), "local policy");
    sandbox.mock("bin/apt-get", APT + "exit " + exitCode);
    sandbox.run(exitCode, INSTALL);
    assertThat(sandbox.file(POLICY)).hasContent("local policy");
    assertThat(sandbox.calls("systemctl")).hasSize(2).allMatch(call -> call.contains("disable"));
  }

  @Test
  void namesTheMissingPackagesToAnOrdinaryUser() throws Exception {
    sandbox.mock("bin/id", "echo 1000");
    assertThat(sandbox.run(1, INSTALL)).contains("needs root", "chromium");
    assertThat(sandbox.calls("apt-get")).isEmpty();
  }
}
