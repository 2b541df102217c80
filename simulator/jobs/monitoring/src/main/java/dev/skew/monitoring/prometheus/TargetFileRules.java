package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of {@code file_sd_configs} that Prometheus cannot decode ({@code
 * discovery/targetgroup}). It still starts, but without any target of such a file.
 */
record TargetFileRules(ServerFiles files, ScrapeConfig job) {
  Stream<Objection> objections() {
    return job.settings().stream()
        .flatMap(settings -> settings.items("file_sd_configs").stream())
        .flatMap(discovery -> discovery.items("files").stream())
        .flatMap(
            pattern -> files.read(pattern).stream().flatMap(file -> check(file, pattern).stream()));
  }

  private Optional<Objection> check(ConfigFile file, ConfigFile pattern) {
    if (file.isTemplate() || file.hasPlaceholders() || file.root().isEmpty()) {
      return Optional.empty();
    }
    Optional<Fact> doubt =
        files.matching(pattern).contains(file.id())
            ? Optional.empty()
            : Optional.of(pattern.origin().says("may name another file"));
    boolean isJson = file.id().endsWith(".json");
    Optional<Objection> first =
        file.root().isList()
            ? file.items().stream().flatMap(group -> checkGroup(group, isJson)).findFirst()
            : Optional.of(
                refusal(file, "it is no list", "write a list of entries with targets and labels"));
    return first.map(each -> each.against(targetsOf(file, pattern)).unless(doubt));
  }

  private static Stream<Objection> checkGroup(ConfigFile group, boolean isJson) {
    if (!group.root().isMap()) {
      return Stream.of(refusal(group, "an entry is no map", "list the addresses under targets"));
    }
    Stream<Objection> keys =
        group.entries().entrySet().stream()
            .filter(
                each -> !each.getKey().matches(isJson ? "(?i)targets|labels" : "targets|labels|<<"))
            .map(
                each ->
                    refusal(
                        each.getValue(),
                        "an entry has the key " + each.getKey(),
                        "keep only targets and labels"));
    Stream<Objection> targets =
        group.part("targets").filter(each -> !each.root().isList()).stream()
            .map(each -> refusal(each, "targets is no list", "put the addresses in a list"));
    Stream<Objection> labels =
        group.entries("labels").values().stream()
            .filter(value -> !value.root().isEmpty())
            .filter(value -> !value.root().isScalar() || (isJson && value.root().isPlain()))
            .map(
                value -> refusal(value, "the value of a label is no string", "write it in quotes"));
    return Stream.of(keys, targets, labels).flatMap(each -> each);
  }

  /** If no target could be read, one stands for all that the job's only file may list. */
  private List<Part> targetsOf(ConfigFile file, ConfigFile pattern) {
    Set<Origin> places =
        file.descendants().map(ConfigFile::origin).collect(Collectors.toSet()); // never iterated
    boolean isOnlySource =
        job.targets().size() == 1
            && files.read(pattern).size() == 1
            && job.targets().get(0).address().isEmpty();
    return job.targets().stream()
        .filter(each -> isOnlySource || places.contains(each.origin()))
        .map(Target::part)
        .toList();
  }

  private static Objection refusal(ConfigFile place, String reason, String fix) {
    return Objection.Kind.REFUSED.at(
        place.origin(), "Prometheus takes no target from this file, because " + reason, fix);
  }
}
