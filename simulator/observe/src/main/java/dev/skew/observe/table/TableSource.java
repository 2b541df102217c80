package dev.skew.observe.table;

import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.Optional;

/** A system that has SQL tables. They exist in every run, whether it is deployed or not. */
public interface TableSource extends Plugin {

  default TableAgent tableAgent(SiteTables site) {
    return new TableAgent() {};
  }

  /** Returns the SQL query that implements a status statement. */
  default Optional<String> statusQuery(String statement) {
    return Optional.empty();
  }

  /** Translates a status statement to SQL; other statements are unchanged. */
  static String expand(String statement) {
    return Plugins.of(TableSource.class).stream()
        .flatMap(each -> each.statusQuery(statement).stream())
        .findFirst()
        .orElse(statement);
  }
}
