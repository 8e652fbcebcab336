package io.gossip.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.InstalledProgram;
import io.gossip.interop.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;

/**
 * A Kubernetes control plane without nodes, on free loopback ports. It validates and stores objects
 * and creates pods, which never start.
 */
final class ControlPlane implements AutoCloseable {
  private static final String SERVER = "kube-apiserver";
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String CONTROLLERS =
      String.join(
          ",",
          "serviceaccount-controller",
          "statefulset-controller",
          "deployment-controller",
          "replicaset-controller",
          "disruption-controller",
          "garbage-collector-controller",
          "endpointslice-controller");

  private final Path folder;
  private final Path programs;
  private final Deque<Process> running = new ArrayDeque<>();

  /** Whether its programs are on the {@code PATH}. */
  static boolean installed() {
    return InstalledProgram.find(SERVER).isPresent() && InstalledProgram.find("etcd").isPresent();
  }

  ControlPlane(Path folder) throws Exception {
    this.folder = folder;
    programs = InstalledProgram.find(SERVER).orElseThrow().getParent();
    try {
      start();
    } catch (Exception | Error e) {
      close();
      throw e;
    }
  }

  private void start() throws Exception {
    String store = "http://127.0.0.1:" + LoopbackPorts.next();
    String peer = "http://127.0.0.1:" + LoopbackPorts.next();
    run(
        InstalledProgram.find("etcd").orElseThrow(),
        "--data-dir=" + folder.resolve("etcd"),
        "--listen-client-urls=" + store,
        "--advertise-client-urls=" + store,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=default=" + peer);
    String token = "of-this-test";
    Path tokens = Files.writeString(folder.resolve("tokens"), token + ",test,1,system:masters\n");
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair accounts = generator.generateKeyPair();
    Path signing = folder.resolve("signing.pem");
    Files.writeString(signing, pem("PRIVATE", accounts.getPrivate().getEncoded()));
    Path verifying = folder.resolve("verifying.pem");
    Files.writeString(verifying, pem("PUBLIC", accounts.getPublic().getEncoded()));
    int port = LoopbackPorts.next();
    run(
        programs.resolve(SERVER),
        "--etcd-servers=" + store,
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
        "--secure-port=" + port,
        "--cert-dir=" + folder.resolve("certificates"),
        "--service-account-issuer=https://kubernetes.test",
        "--service-account-key-file=" + verifying,
        "--service-account-signing-key-file=" + signing,
        "--service-cluster-ip-range=10.96.0.0/24",
        "--authorization-mode=RBAC",
        // The default from Kubernetes 1.35.
        "--feature-gates=PodTopologyLabelsAdmission=true",
        "--token-auth-file=" + tokens);
    Files.writeString(
        config(),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: test}}]
        users: [{name: test, user: {token: %s}}]
        clusters:
          - {name: test, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}
        """
            .formatted(token, port));
    int exitCode =
        new Poll(PATIENCE, 200)
            .untilValue(
                "the control plane",
                () -> shell("kubectl get --raw /readyz").exitCode(),
                code -> code == 0 || !running.stream().allMatch(Process::isAlive),
                () -> "\n" + Files.readString(log(SERVER)));
    assertEquals(0, exitCode, "no control plane:\n" + Files.readString(log(SERVER)));
    run(
        programs.resolve("kube-controller-manager"),
        "--kubeconfig=" + config(),
        "--secure-port=0",
        "--leader-elect=false",
        "--controllers=" + CONTROLLERS,
        "--service-account-private-key-file=" + signing);
  }

  private void run(Path program, String... flags) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(flags));
    running.push(
        Processes.start(
            new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(program.getFileName().toString()).toFile())));
  }

  private static String pem(String kind, byte[] encoded) {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded);
    return "-----BEGIN " + kind + " KEY-----\n" + text + "\n-----END " + kind + " KEY-----\n";
  }

  private Path config() {
    return folder.resolve("kubeconfig");
  }

  private Path log(String program) {
    return folder.resolve(program + ".log");
  }

  /** Runs a shell command in which {@code kubectl} uses this control plane. */
  Processes.Result shell(String line) throws IOException, InterruptedException {
    return Processes.run(bash(line), 60);
  }

  /** Like {@link #shell}, in the background. */
  Process start(String line, Path output) throws IOException {
    return Processes.start(bash(line).redirectErrorStream(true).redirectOutput(output.toFile()));
  }

  private ProcessBuilder bash(String line) {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", "set -euo pipefail; " + line);
    builder.environment().put("KUBECONFIG", config().toString());
    builder.environment().merge("PATH", programs + ":", (path, first) -> first + path);
    return builder;
  }

  @Override
  public void close() {
    for (Process process : running) {
      Processes.kill(process, 10);
    }
  }
}
