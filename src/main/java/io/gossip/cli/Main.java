package io.gossip.cli;

import io.gossip.cli.agent.AgentCommand;
import io.gossip.cli.agent.EnvironmentDefaults;
import io.gossip.cli.agent.Lifetime;
import io.gossip.cli.agent.LogSetup;
import io.gossip.cli.agent.WarmUpCommand;
import io.gossip.cli.common.WrongUsage;
import io.gossip.cli.debug.DebugCommand;
import io.gossip.cli.doctor.DoctorCommand;
import io.gossip.cli.sim.PredictCommand;
import io.gossip.cli.sim.SimulateCommand;
import io.gossip.cli.top.TopCommand;
import io.gossip.config.MisnamedVariables;
import io.gossip.config.input.DidYouMean;
import io.gossip.monitoring.BuildInfo;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code gossip}: only routes to its sub-commands and turns failures into one line. */
@Command(
    name = "gossip",
    description = "Run a gossip agent, and inspect or manage its cluster.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    subcommands = {
      AgentCommand.class,
      MembersCommand.class,
      DemoCommand.class,
      JoinCommand.class,
      LeaveCommand.class,
      RejoinCommand.class,
      ForceLeaveCommand.class,
      RecoverCommand.class,
      DecommissionCommand.class,
      SnapshotCommand.class,
      AwayCommand.class,
      TagsCommand.class,
      EventCommand.class,
      QueryCommand.class,
      KeysCommand.class,
      RttCommand.class,
      StateCommand.class,
      BusCommand.class,
      ServicesCommand.class,
      GossipInfoCommand.class,
      WhyCommand.class,
      MonitorCommand.class,
      TopCommand.class,
      DoctorCommand.class,
      DebugCommand.class,
      KeygenCommand.class,
      PasswordCommand.class,
      TokenCommand.class,
      SimulateCommand.class,
      PredictCommand.class,
      WarmUpCommand.class
    })
public final class Main implements Runnable {
  private static final int FAILED = 1;
  private static final int WRONG_USAGE = 2;
  private static final List<String> ABOUT = List.of("-h", "--help", "-V", "--version");

  @Spec private CommandSpec spec;

  /** Runs one command and ends the JVM: 0 done, 1 it failed, 2 wrong usage. */
  public static void main(String[] args) {
    runAndExit(args, Main::commandLine);
  }

  /** Like {@link #main}, with the commands that the function creates for the arguments. */
  static void runAndExit(String[] args, Function<String[], CommandLine> commands) {
    LogSetup.apply(args.length == 0 ? "" : args[0]);
    // Seeds are looked up afresh each time: the JVM would answer from memory for half a minute.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    // HttpURLConnection would resend an unanswered POST, which could run an action twice.
    System.setProperty("sun.net.http.retryPost", "false");
    // Netty's first buffer would initialize Flight Recorder, which loads about 100 classes.
    System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    String[] words = meant(List.of(args)).toArray(new String[0]);
    System.exit(written(commands.apply(words).execute(words)));
  }

  /** {@code help agent} is {@code agent --help}. */
  static List<String> meant(List<String> args) {
    if (args.isEmpty() || !args.get(0).equals("help")) {
      return args;
    }
    List<String> asked = new ArrayList<>(args.subList(1, args.size()));
    asked.add("--help");
    return asked;
  }

  /**
   * What was not written is no success: a key or a token that a full disk has swallowed is lost.
   * Whoever reads no more, as head does, has had enough.
   */
  private static int written(int code) {
    if (!System.out.checkError()) {
      return code;
    }
    String reason = "the output is incomplete";
    try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
      out.write('\n'); // Only this tells the reason.
    } catch (IOException e) {
      reason = String.valueOf(e.getMessage());
    }
    if (reason.toLowerCase(Locale.ROOT).contains("pipe") || reason.equals(withoutReader())) {
      return code;
    }
    System.err.println("gossip: cannot write to standard output: " + reason);
    return code == 0 ? FAILED : code;
  }

  /** What the system says, in the user's language, of a pipe that nobody reads. */
  private static String withoutReader() {
    try {
      Pipe pipe = Pipe.open();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        pipe.source().close();
        sink.write(ByteBuffer.allocate(1));
      }
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * The command line, ready to be executed; tests give it their own writers.
   *
   * @param args what will be executed: if they name a command, no other is made, which would take
   *     longer than most commands do
   */
  static CommandLine commandLine(String... args) {
    if (args.length == 1 && ABOUT.contains(args[0])) {
      return configured(CommandGroups.applyTo(outline()));
    }
    Class<?> named = args.length == 0 ? null : command(args[0]);
    return configured(
        named == null
            ? CommandGroups.applyTo(new CommandLine(new Main()))
            : new CommandLine(new Named()).addSubcommand(args[0], named));
  }

  /** The top command with only the names and descriptions of the others, which its help lists. */
  private static CommandLine outline() {
    Command gossip = Main.class.getAnnotation(Command.class);
    CommandLine line = new CommandLine(new Named());
    line.getCommandSpec().usageMessage().description(gossip.description());
    for (Class<?> type : gossip.subcommands()) {
      Command command = type.getAnnotation(Command.class);
      CommandSpec listed = CommandSpec.create().name(command.name()).aliases(command.aliases());
      listed.usageMessage().description(command.description());
      line.addSubcommand(listed);
    }
    return line;
  }

  /** Sets the format of help and errors, and the defaults from the environment. */
  static CommandLine configured(CommandLine line) {
    return line.setHelpFactory(Main::help)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setDefaultValueProvider(new EnvironmentDefaults(System.getenv()))
        .setParameterExceptionHandler(Main::wrongUsage)
        .setExecutionExceptionHandler((failure, command, parsed) -> failed(failure, command));
  }

  /**
   * Breaks descriptions where the terminal ends, not where their lines end in the code. The first
   * sentence is a line of its own: lists of commands show that.
   */
  private static CommandLine.Help help(CommandSpec command, CommandLine.Help.ColorScheme colors) {
    String text = String.join(" ", command.usageMessage().description()).replaceAll("\\s+", " ");
    command.usageMessage().description(text.split("(?<=\\.) ", 2));
    return new CommandLine.Help(command, colors);
  }

  /** Finds a subcommand in this class's annotation without instantiating any of them. */
  private static @Nullable Class<?> command(String name) {
    for (Class<?> type : Main.class.getAnnotation(Command.class).subcommands()) {
      if (type.getAnnotation(Command.class).name().equals(name)) {
        return type;
      }
    }
    return null;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "missing command; expected one of " + spec.subcommands().keySet());
  }

  private static int wrongUsage(ParameterException failure, String[] args) {
    CommandLine command = failure.getCommandLine();
    // Picocli says it twice of options that take pairs.
    String problem =
        failure.getMessage().replaceFirst("^Value for option option ", "Value for option ");
    print(command, problem + hint(failure));
    return WRONG_USAGE;
  }

  /** The option or command that the first unknown word most likely was meant to be. */
  private static String hint(ParameterException failure) {
    if (!(failure instanceof UnmatchedArgumentException unmatched)) {
      return "";
    }
    CommandSpec command = failure.getCommandLine().getCommandSpec();
    String word = unmatched.getUnmatched().get(0).replaceFirst("=.*", "");
    return DidYouMean.hint(
        word,
        word.startsWith("-") ? command.optionsMap().keySet() : command.subcommands().keySet());
  }

  private static int failed(Exception failure, CommandLine command) {
    if (!Lifetime.ending()) {
      if (!(command.getCommand() instanceof AgentCommand)) { // the agent logs these at startup
        MisnamedVariables.warnings(System.getenv()).forEach(warning -> print(command, warning));
      }
      print(command, Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
    return failure instanceof WrongUsage ? WRONG_USAGE : FAILED;
  }

  private static String line(String message) {
    return message.strip().replaceAll("\\s*\\R\\s*", "; ");
  }

  private static void print(CommandLine command, String message) {
    String name = command.getCommandSpec().qualifiedName();
    command.getErr().println(name + ": " + line(message));
    command.getErr().flush();
  }

  /** What stands above a sub-command that was named. */
  @Command(name = "gossip", mixinStandardHelpOptions = true, versionProvider = Version.class)
  private static final class Named {}

  /** The version that the build wrote into the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"gossip " + BuildInfo.version()};
    }
  }
}
