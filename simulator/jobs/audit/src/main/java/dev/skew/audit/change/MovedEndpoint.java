package dev.skew.audit.change;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells whether a job asks for another path or port although its program has stayed as it was. */
record MovedEndpoint(Comparison comparison, Feed before, Feed now) {

  /** Names the new path or port, unless something else in the files accounts for it. */
  Optional<String> inJobAlone() {
    if (before.works().answer() != Answer.YES
        || !hostsOf(before).equals(hostsOf(now))
        || !definitionOf(before).equals(definitionOf(now))) {
      return Optional.empty();
    }
    String path = now.job().path();
    if (!path.equals(before.job().path()) && isUnexplained(path)) {
      return Optional.of("the path " + path);
    }
    return now.ports().stream()
        .filter(any -> !now.ports().containsAll(before.ports()))
        .filter(port -> !before.ports().contains(port) && isUnexplained(port))
        .findFirst()
        .map(port -> "the port " + port);
  }

  private static List<String> hostsOf(Feed feed) {
    return feed.targets().stream()
        .flatMap(each -> each.address().stream())
        .map(Address::host)
        .sorted()
        .toList();
  }

  private static List<String> definitionOf(Feed feed) {
    return feed.workload().stream()
        .flatMap(each -> each.definitions().stream())
        .map(each -> ConfigTree.of(each).toYaml())
        .toList();
  }

  /** The workload does not name the value, and the change writes it into no other file. */
  private boolean isUnexplained(String value) {
    Predicate<String> namesIt =
        Pattern.compile("(?<!\\d)" + Pattern.quote(value) + "(?!\\w)").asPredicate();
    return !Placeholders.areIn(value)
        && definitionOf(now).stream().noneMatch(namesIt)
        && countOutside(now, comparison.now(), namesIt)
            <= countOutside(before, comparison.before(), namesIt);
  }

  private static long countOutside(Feed feed, Answers answers, Predicate<String> isCounted) {
    Repository repository = answers.wiring().repository();
    List<String> own =
        Stream.concat(Stream.of(feed.job().origin()), feed.targets().stream().map(Target::origin))
            .map(Origin::source)
            .toList();
    return repository.files().keySet().stream()
        .filter(name -> !own.contains(name))
        .flatMap(name -> repository.linesOf(name).stream())
        .filter(isCounted)
        .count();
  }
}
