package dev.skew.oracle;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Published rule files, which are not part of the project. */
public final class PublicRules {

  private static final Path REFERENCE = Checkout.path("../shared/reference").normalize();
  private static final Path MONITORING = directory("SKEW_MONITORING_FILES", "monitoring");
  private static final String POSTGRES_PREFIX = "postgres-mixins/";
  private static final Path POSTGRES = directory("SKEW_POSTGRES_MIXINS", POSTGRES_PREFIX);

  private PublicRules() {}

  /** Where a file is expected. The mixins of PostgreSQL and PgBouncer have their own directory. */
  public static Path path(String name) {
    return name.startsWith(POSTGRES_PREFIX)
        ? POSTGRES.resolve(name.substring(POSTGRES_PREFIX.length()))
        : MONITORING.resolve(name);
  }

  /** The path of a file, or skips the test if it is missing. */
  public static Path require(String name) {
    Path file = path(name);
    assumeTrue(Files.exists(file), "the public rule file " + file + " is missing");
    return file;
  }

  /** Reads files such as {@code mixins/etcd-alerts.yaml}, or skips the test if one is missing. */
  public static List<RuleGroup> read(String... names) throws IOException, BadFileException {
    List<RuleGroup> groups = new ArrayList<>();
    for (String name : names) {
      Path file = require(name);
      groups.addAll(RuleFile.read(name, Files.readString(file), RuleFile.Dialect.DEFAULT).groups());
    }
    return groups;
  }

  private static Path directory(String variable, String defaultName) {
    return Path.of(System.getenv().getOrDefault(variable, REFERENCE + "/" + defaultName));
  }
}
