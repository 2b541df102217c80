package dev.skew.oracle;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Published rule files, from the directory in {@code SKEW_MONITORING_FILES}. */
public final class PublicRules {

  public static final Path ROOT =
      Path.of(
          System.getenv()
              .getOrDefault("SKEW_MONITORING_FILES", "../../shared/reference/monitoring"));

  private PublicRules() {}

  /** Reads files such as {@code mixins/etcd-alerts.yaml}, or skips the test if one is missing. */
  public static List<RuleGroup> read(String... names) throws IOException, BadFileException {
    List<RuleGroup> groups = new ArrayList<>();
    for (String name : names) {
      Path file = ROOT.resolve(name);
      assumeTrue(Files.exists(file), "the public rule file " + file + " is missing");
      groups.addAll(RuleFile.read(name, Files.readString(file), RuleFile.Dialect.DEFAULT).groups());
    }
    return groups;
  }
}
