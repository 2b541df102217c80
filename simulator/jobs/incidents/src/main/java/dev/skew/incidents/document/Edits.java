package dev.skew.incidents.document;

import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The user's additions to the files of an incident. Row numbers are those of its stored document.
 *
 * @param commands the commands, by row; an empty one removes the suggestion. The findings in the
 *     metrics are numbered after the rows of the timeline.
 * @param answers the answers, by the label of their topic
 * @param scenario the team's own, on which the incident is replayed
 * @param model the number of the model that its analyses use
 * @param written the text of a scenario that takes the place of the draft
 */
public record Edits(
    Map<Integer, String> commands,
    Map<String, String> answers,
    @Nullable NamedFile scenario,
    @Nullable FitResult fit,
    int model,
    @Nullable String written) {

  public static final Edits NONE =
      new Edits(Map.of(), Map.of(), null, null, Model.DEFAULT.number(), null);

  private static final int MAX_LENGTH = 2_000;
  private static final Pattern MODEL_KEY = Pattern.compile("(?m)^[\"']?model[\"']? *:");

  /** The first release with incidents stored neither answers nor a model. */
  public Edits {
    answers = answers == null ? Map.of() : answers;
    model = model == 0 ? Model.V2.number() : model;
  }

  /** Names the incident's model in a scenario, unless it is the default or the text names one. */
  String withModel(String yaml) {
    return model == Model.DEFAULT.number() || yaml.isEmpty() || MODEL_KEY.matcher(yaml).find()
        ? yaml
        : yaml + "\nmodel: " + model + "\n";
  }

  /** A null command restores the suggestion. */
  public Edits withCommand(int row, @Nullable String command) {
    Map<Integer, String> all = new TreeMap<>(commands);
    all.compute(row, (key, old) -> line("a command", command));
    return new Edits(all, answers, scenario, fit, model, written);
  }

  /** A null answer restores what the files say. */
  public Edits withAnswers(Map<String, ? extends @Nullable String> given) {
    Map<String, String> all = new TreeMap<>(answers);
    for (var each : given.entrySet()) {
      all.compute(topic(each.getKey()).label(), (key, old) -> line(key, each.getValue()));
    }
    return new Edits(commands, all, scenario, fit, model, written);
  }

  public Edits withAnswer(Topic topic, String answer) {
    return withAnswers(Map.of(topic.label(), answer));
  }

  /** The metrics can give other findings on another scenario, so the fit does not carry over. */
  public Edits withScenario(@Nullable NamedFile file) {
    return new Edits(
        commands, answers, file, Objects.equals(file, scenario) ? fit : null, model, written);
  }

  /** Null returns to the draft. */
  public Edits withWritten(@Nullable String text) {
    boolean isTooOld = text != null && !Model.of(model).hasApplicationMetrics();
    return new Edits(
        commands, answers, scenario, fit, isTooOld ? Model.DEFAULT.number() : model, text);
  }

  public Edits withFit(FitResult result) {
    return new Edits(commands, answers, scenario, result, model, written);
  }

  /** An incident keeps its model until it needs the metrics and rules of applications. */
  public Edits withModelFor(Draft draft) {
    boolean hasService = draft.recorded().filter(it -> !it.service().isEmpty()).isPresent();
    return (scenario != null || hasService) && !Model.of(model).hasApplicationMetrics()
        ? new Edits(commands, answers, scenario, fit, Model.DEFAULT.number(), written)
        : this;
  }

  Map<Topic, String> answersByTopic() {
    Map<Topic, String> all = new EnumMap<>(Topic.class);
    answers.forEach((label, text) -> all.put(topic(label), text));
    return all;
  }

  public List<Finding> findings(@Nullable Analysis metrics) {
    List<Finding> found = metrics == null ? List.of() : metrics.findings();
    return fit == null ? found : fit.applyTo(found);
  }

  private static Topic topic(String label) {
    String labels = Stream.of(Topic.values()).map(Topic::label).collect(Collectors.joining(", "));
    String problem = "answers: unknown topic '%s'; expected one of %s".formatted(label, labels);
    var topic = Keyword.find(Topic.values(), label);
    return topic.orElseThrow(() -> new BadInputException(problem));
  }

  private static @Nullable String line(String subject, @Nullable String text) {
    if (text != null && (text.length() > MAX_LENGTH || text.contains("\n"))) {
      throw new BadInputException(
          subject + " must be one line of at most " + MAX_LENGTH + " characters");
    }
    return text == null ? null : text.strip();
  }
}
