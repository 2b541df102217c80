package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.schema.Program;
import dev.skew.monitoring.schema.Schema;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command line of a Prometheus. */
record ServerFlags(Container container) {
  private static final Schema SCHEMA = Schema.read(ServerFlags.class, "flags.yaml");
  private static final Pattern SWITCH_WITH_VALUE =
      Pattern.compile(
          "--(agent|web\\.enable-[\\w-]+|storage\\.tsdb\\.(no-lockfile|wal-compression))=.*");

  /** Whether the arguments of the container go straight to the program. */
  private boolean areKnown() {
    boolean startsServer =
        container.arguments().stream()
            .limit(1)
            .allMatch(word -> word.startsWith("-") || word.endsWith("prometheus"));
    return startsServer && container.isOfficial() && !container.hasOtherFiles();
  }

  boolean lacksFeature(String name) {
    return areKnown()
        && !hasFeature(name)
        && container.arguments().stream().noneMatch(Placeholders::areIn);
  }

  private boolean hasFeature(String name) {
    return container.options("--enable-feature").stream()
        .anyMatch(each -> List.of(each.split(",", -1)).contains(name));
  }

  /** What keeps the server from starting with a configuration. */
  List<Objection> check(ConfigFile config) {
    Program program = Program.strict("Prometheus", container.version());
    Refusals refusals = new Refusals(program);
    if (areKnown()) {
      checkNames(config, program, refusals);
    }
    if (container.arguments().contains("--agent")
        || (program.isBefore(3, 0) && hasFeature("agent"))) {
      Stream.of(
              config.items("rule_files"),
              config.items("alerting", "alertmanagers"),
              config.items("alerting", "alert_relabel_configs"),
              config.items("remote_read"))
          .flatMap(List::stream)
          .findFirst()
          .ifPresent(
              entry ->
                  refusals.add(
                      entry.origin(),
                      entry.root().parent().path() + " in agent mode",
                      "turn off agent mode at "
                          + container.origin()
                          + ", or move the setting to a full server"));
    }
    return refusals.all();
  }

  private void checkNames(ConfigFile config, Program program, Refusals refusals) {
    ConfigTree.Mapping flags = ConfigTree.emptyMap(container.origin());
    for (String word : container.arguments()) {
      String name = word.replaceFirst("=.*", "").replaceFirst("^--no-", "--");
      if (SWITCH_WITH_VALUE.matcher(word).matches()) {
        refusals.add(
            container.origin(),
            "a value for the flag " + name,
            "write the flag alone, or leave it out");
      } else if (name.matches("--?[a-z][\\w.-]{1,80}")) {
        flags = flags.with(name, /* isTrue= */ true);
      }
    }
    SCHEMA.check(flags.toFile(config), "flags", program).objections().forEach(refusals::add);
  }
}
