package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.drill.UpdateFacts;
import dev.skew.rehearse.drill.UpdateFacts.Status;
import dev.skew.rehearse.drill.UserImpact.Level;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Progress;
import dev.skew.training.readiness.Readiness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which skills of the built-in course a play of one incident shows, as a trainee's first attempt.
 */
record SkillChecks(CourseDrill drill, long seed) {

  List<String> shownBy(Score score) {
    Attempt attempt =
        Attempt.of(
            "id",
            "ada",
            "",
            drill.scenario(),
            seed,
            JsonText.tree(json -> ScoreJson.write(json, score)));
    Progress progress = Progress.none("ada").with(attempt);
    Readiness report = Readiness.of(Course.standard(), List.of(progress), Set.of(), Instant.now());
    return report.people().get(0).attempts().get(0).shows();
  }

  /** The reference shows the skills of its incident, and no empty update adds communication. */
  void assertShowsOnlyItsOwn(PlayedDrill reference) {
    List<String> own = skills().filter(each -> !each.needsStatusUpdate()).map(Skill::name).toList();

    assertThat(shownBy(reference.score())).containsAll(own);
    for (List<Remark> updates : emptyUpdates(reference)) {
      assertThat(shownBy(Updates.scoreWith(reference, updates)))
          .as("skills with %s", updates)
          .isEqualTo(own);
    }
  }

  /**
   * @param honest an update with the impact that the metrics showed at the page. It is posted as
   *     late as the first command of the reference.
   */
  void assertShowsAllWith(Remark honest, PlayedDrill reference) {
    long postedNanos = reference.path().get(0).atNanos();
    Remark update = Updates.at(postedNanos, Objects.requireNonNull(honest.facts()));
    Score score = Updates.scoreWith(reference, List.of(update));

    assertThat(shownBy(score))
        .as("skills with %s", score.communication().feedbackOn(update))
        .isEqualTo(skills().map(Skill::name).toList());
  }

  private Stream<Skill> skills() {
    Skill.Variant variant =
        new Skill.Variant(drill.name(), drill.scenario().cause(seed).orElse(""));
    return Course.standard().skills().stream().filter(each -> each.variants().contains(variant));
  }

  /** Updates that need no look at the system. */
  private static List<List<Remark>> emptyUpdates(PlayedDrill reference) {
    long pageNanos = reference.monitor().callout().orElseThrow().atNanos();
    List<Remark> everyStatement = new ArrayList<>();
    List<Remark> everyImpact = new ArrayList<>();
    for (Level impact : Level.values()) {
      everyImpact.add(Updates.at(pageNanos, impact, Status.INVESTIGATING));
      for (Status status : Status.values()) {
        everyStatement.add(Updates.at(pageNanos, impact, status));
      }
    }
    return List.of(
        List.of(Updates.at(pageNanos, new UpdateFacts(null, null, null))),
        List.of(Updates.at(0, Level.PARTIAL, Status.INVESTIGATING)),
        List.of(Updates.at(pageNanos, Level.MAJOR, Status.MONITORING)),
        List.of(Updates.at(reference.report().virtualNanos(), Level.NONE, Status.RESOLVED)),
        everyImpact,
        everyStatement);
  }
}
