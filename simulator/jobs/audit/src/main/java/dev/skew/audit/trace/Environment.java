package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The environment of a server, as far as the paths of its files name one.
 *
 * @param name the directory or the file that names it; empty if none does
 */
public record Environment(Kind kind, String name) {
  private static final Pattern PRODUCTION = word("(?<!(pre|non)[-_]?)(prod|production|prd)");
  private static final Pattern REHEARSAL =
      word(
          "dev|develop|development|local|tests?|testing|qa|uat|stag(e|ing)|stg|(pre|non)[-_]?prod(uction)?|sandbox|demo");

  /** How much the alerts of an environment matter, from the least to the most. */
  public enum Kind {
    /** Development, testing or staging. */
    REHEARSAL,
    UNNAMED,
    PRODUCTION
  }

  private static Pattern word(String alternatives) {
    return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])");
  }

  /** The environment of each way of an alert, in their order. */
  public static List<Environment> ofWays(List<Trace> ways) {
    return among(
        ways.stream()
            .map(
                way ->
                    Stream.concat(
                            filesOf(way.server()),
                            way.delivery().router().stream().map(each -> each.file().origin()))
                        .toList())
            .toList());
  }

  /** The environment of each server, in their order. */
  public static List<Environment> ofServers(List<PrometheusServer> servers) {
    return among(servers.stream().map(each -> filesOf(each).toList()).toList());
  }

  /** Whether a file is kept for development, testing or staging, as seen from another file. */
  public static boolean isForRehearsal(Origin file, Origin other) {
    return among(List.of(List.of(file), List.of(other))).get(0).kind == Kind.REHEARSAL;
  }

  private static Stream<Origin> filesOf(PrometheusServer server) {
    return Stream.concat(
        Stream.of(server.origin()), server.container().stream().map(Container::origin));
  }

  /** A name that all paths share, such as that of the checkout, tells no environment apart. */
  private static List<Environment> among(List<List<Origin>> files) {
    List<List<String>> names =
        files.stream()
            .map(
                each ->
                    each.stream().flatMap(file -> Stream.of(file.source().split("/", -1))).toList())
            .toList();
    return names.stream()
        .map(
            own ->
                named(
                    own.stream()
                        .filter(name -> !names.stream().allMatch(each -> each.contains(name)))
                        .toList()))
        .toList();
  }

  private static Environment named(List<String> names) {
    Optional<String> production = names.stream().filter(PRODUCTION.asPredicate()).findFirst();
    Optional<String> rehearsal = names.stream().filter(REHEARSAL.asPredicate()).findFirst();
    return rehearsal
        .map(name -> new Environment(Kind.REHEARSAL, name))
        .or(() -> production.map(name -> new Environment(Kind.PRODUCTION, name)))
        .orElse(new Environment(Kind.UNNAMED, ""));
  }

  /**
   * Whether an alert that works here may be lost in another environment. Servers without a name can
   * share the work of one environment.
   */
  public boolean makesUpFor(Environment other) {
    return other.kind == Kind.PRODUCTION ? equals(other) : kind.compareTo(other.kind) >= 0;
  }
}
