package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import java.util.List;
import java.util.stream.Stream;

/** The main settings of an SQL exporter, which select the collectors that it runs. */
public record CollectorChoice(SettingsFile file) {

  static boolean isIn(ConfigFile settings) {
    return users(settings).anyMatch(each -> each.has("collectors") || each.has("data_source_name"));
  }

  /** A template can become the main settings. */
  static boolean mayBeIn(ConfigFile document) {
    return isIn(document) || document.hasTemplatedKeys() || Placeholders.areIn(document.text());
  }

  /** Whether the target or a job runs a collector. */
  public boolean maySelect(String collector) {
    return users(file.content())
        .flatMap(each -> each.itemsOrPlaceholder("collectors").stream())
        .anyMatch(pattern -> mayMatch(pattern.text(), collector));
  }

  /** Whether the exporter reads the collectors of another file, which has one of these paths. */
  public boolean mayLoad(List<String> paths) {
    return file.content().itemsOrPlaceholder("collector_files").stream()
        .map(pattern -> FileNames.last(pattern.text()))
        .anyMatch(
            pattern -> paths.stream().anyMatch(path -> mayMatch(pattern, FileNames.last(path))));
  }

  private static Stream<ConfigFile> users(ConfigFile settings) {
    return Stream.concat(settings.part("target").stream(), settings.items("jobs").stream());
  }

  private static boolean mayMatch(String pattern, String name) {
    return Placeholders.areIn(pattern) || FileNames.glob(pattern).test(name);
  }
}
