package dev.skew.audit.change;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.AnsiblePlays;
import dev.skew.monitoring.scrape.HostedPrograms;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.TargetPrograms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the scraped programs whose Ansible role no playbook applies any longer. */
record RoleLosses(Comparison comparison) {

  List<Loss> all() {
    Wiring now = comparison.now().wiring();
    List<AnsiblePlays.Use> earlier = playsOf(comparison.before().wiring()).uses();
    if (earlier.isEmpty() || !playsOf(now).areKnown()) {
      return List.of();
    }
    Set<String> seen = new TreeSet<>();
    playsOf(now).uses().forEach(use -> seen.add(use.role()));
    List<Loss> losses = new ArrayList<>();
    for (AnsiblePlays.Use use : earlier) {
      if (seen.add(use.role())) {
        HostedPrograms.installedBy(use)
            .filter(program -> !isInstalled(program, now))
            .flatMap(program -> lossOf(use, program, now))
            .ifPresent(losses::add);
      }
    }
    return losses;
  }

  private static AnsiblePlays playsOf(Wiring wiring) {
    return wiring.deployment().tasks().plays();
  }

  private static boolean isInstalled(KnownExporter program, Wiring wiring) {
    return Stream.concat(
            playsOf(wiring).uses().stream().map(HostedPrograms::installedBy),
            wiring.containers().stream().map(KnownExporter::in))
        .anyMatch(Optional.of(program)::equals);
  }

  /** The tasks of a role that is deleted may have moved into another one. */
  private Optional<Loss> lossOf(AnsiblePlays.Use use, KnownExporter program, Wiring now) {
    TargetPrograms programs = new TargetPrograms(now.hosts());
    boolean isKept =
        now.repository().files().keySet().stream()
            .anyMatch(name -> AnsiblePlays.roleOf(name).equals(Optional.of(use.role())));
    return comparison.currentFeeds().stream()
        .filter(
            feed ->
                feed.targets().stream()
                    .anyMatch(
                        each -> programs.identify(feed.job(), each).equals(Optional.of(program))))
        .findFirst()
        .map(
            feed ->
                new Loss(
                    isKept ? Loss.Kind.REGRESSION : Loss.Kind.UNDECIDED,
                    "leaves no playbook that applies the role %s, on which the job %s depends"
                        .formatted(use.role(), feed.job().name()),
                    use.role(),
                    List.of(),
                    List.of(feed.job().part()),
                    List.of(feed.job().origin().says("still scrapes " + program.title())),
                    List.of(use.origin()),
                    List.of()));
  }
}
