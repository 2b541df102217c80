package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** {@code pg_ctl stop}, which fences a server whose Patroni does not respond. */
final class PgCtl {
  static final Options OPTIONS =
      Options.gnu("pg_ctl").values("-D --pgdata", "-m --mode").flags("-w --wait", "-s --silent");

  private PgCtl() {}

  static Turn run(ToolSpec.Session session, Call call, Arguments args) throws OptionException {
    NodeId host = call.host();
    Site site = Site.of(session.hosts()).orElse(null);
    if (host == null || site == null || site.member(host.name()).isEmpty()) {
      return fail("no server runs here; use ssh to reach a database host");
    }
    if (!site.hasPatroni()) {
      return fail("not supported in Skew without Patroni; use systemctl with the unit postgresql");
    }
    if (!args.operands().equals(List.of("stop"))) {
      return fail("only stop is supported in Skew; use patronictl");
    }
    if (!call.environment().user().equals("postgres")) {
      return fail("cannot be run as %s; use sudo -u postgres".formatted(call.environment().user()));
    }
    String directory = args.value("-D", DataDirectory.PATH);
    if (!List.of(DataDirectory.PATH, DataDirectory.PATH + "/").contains(directory)) {
      return fail(
          "directory \"%s\" is not a database cluster directory; use %s"
              .formatted(directory, DataDirectory.PATH));
    }
    PostgresAction.Stop stop = new PostgresAction.Stop(isImmediate(args));
    String success =
        args.has("-s") ? "" : "waiting for server to shut down.... done\nserver stopped";
    return Acts.of(ChaosLine.chaos(stop).on(host), success, "pg_ctl: ");
  }

  private static boolean isImmediate(Arguments args) throws OptionException {
    String mode = args.value("-m", "fast");
    return switch (mode) {
      case "f", "fast" -> false;
      case "i", "immediate" -> true;
      default ->
          throw args.error(
              "shutdown mode \"%s\" is not supported; use fast or immediate".formatted(mode));
    };
  }

  private static Turn fail(String message) {
    return Turn.fail(1, "pg_ctl: " + message);
  }
}
