package dev.skew.rehearse.scenario;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far a scenario rests on a team's own files. It does not affect a run.
 *
 * @param partial whether the real system can have further parts, so that a rule which selects
 *     another name is not wrong
 * @param added the components that no input has, whose failures say nothing about the real system
 * @param guessed the components of which no input says how users or jobs depend on them
 * @param unreached the components that no request or job is known to reach
 * @param clustered the data stores and brokers that run in the cluster, but are simulated outside
 *     it
 * @param names the components by the other names that the inputs have for them
 * @param incomplete the metrics of which the real system has further series about these components
 * @param assumed the values that the draft wrote without evidence
 */
public record DraftFacts(
    boolean partial,
    List<String> added,
    List<String> guessed,
    List<String> unreached,
    List<String> clustered,
    Map<String, String> names,
    List<String> incomplete,
    List<String> assumed) {
  private static final DraftFacts NONE =
      new DraftFacts(
          false, List.of(), List.of(), List.of(), List.of(), Map.of(), List.of(), List.of());
  private static final String DOC = "What `skew init` could not take from your files.";

  static final Section<DraftFacts> SECTION =
      new Section<>(
          "draft",
          ObjectShape.of("draft", NONE, DOC)
              .field(
                  "partial",
                  Scalars.BOOLEAN,
                  DraftFacts::partial,
                  "The real system can have further parts. A rule that selects one is not tested, instead of unable to fire.")
              .field(
                  "added",
                  Shapes.list(Scalars.name("a component name"), 0, 100),
                  DraftFacts::added,
                  "Components that the real system may lack. Their failures are no gaps, and no drill draws them.")
              .field(
                  "guessed",
                  Shapes.list(Scalars.name("a component name"), 0, 100),
                  DraftFacts::guessed,
                  "Components whose share of the requests, or whose schedule, no input states. A map says so at their gaps.")
              .field(
                  "unreached",
                  Shapes.list(Scalars.name("a component name"), 0, 100),
                  DraftFacts::unreached,
                  "Components that no request or job is known to reach. A map does not test their failures.")
              .field(
                  "clustered",
                  Shapes.list(Scalars.name("a component name"), 0, 100),
                  DraftFacts::clustered,
                  "Data stores and brokers that run in your cluster, but are simulated outside it. A map calls no failure of a node or zone harmless.")
              .field(
                  "names",
                  new MapShape<>(
                      Scalars.name("a name in your files"), Scalars.name("a component name")),
                  DraftFacts::names,
                  "The component for each name of yours that the scenario spells differently. `--set` takes both.")
              .field(
                  "incomplete",
                  Shapes.list(Scalars.text(200), 0, 100),
                  DraftFacts::incomplete,
                  "Metrics of probes or jobs that are left out. An alert that reads one may page for a gap.")
              .field(
                  "assumed",
                  Shapes.list(Scalars.text(200), 0, 5_000),
                  DraftFacts::assumed,
                  "Values that the draft wrote without evidence, whose [alternatives](../docs/alerts/map.md) a map tries. Editing a value confirms it.")
              .makeRecord(),
          NONE,
          DOC);

  public DraftFacts {
    added = List.copyOf(added);
    guessed = List.copyOf(guessed);
    unreached = List.copyOf(unreached);
    clustered = List.copyOf(clustered);
    names = Collections.unmodifiableMap(new TreeMap<>(names));
    incomplete = List.copyOf(incomplete);
    assumed = List.copyOf(assumed);
  }

  public static DraftFacts of(Scenario scenario) {
    return scenario.machinery().section(DraftFacts.class);
  }

  /** Whether the scenario was drafted from a team's files, as opposed to written by hand. */
  public boolean isDraft() {
    return !equals(NONE);
  }
}
