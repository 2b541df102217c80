package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.Experiment;
import dev.skew.rehearse.tune.Requirement;
import dev.skew.rehearse.tune.RuleBook;
import dev.skew.rehearse.tune.Tuning.Seeds;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.sweep.Sweeps;
import dev.skew.serve.sweep.TuningOrder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** Alert rules judged by many futures, as {@code skew tune} does it. */
final class TuningEndpoints {

  private static final long MOST_SEEDS = 1000;

  private final Sweeps sweeps;
  private final ScenarioFolder scenarios;
  private final Founder founder;

  TuningEndpoints(Sweeps sweeps, ScenarioFolder scenarios, Founder founder) {
    this.sweeps = sweeps;
    this.scenarios = scenarios;
    this.founder = founder;
  }

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/rules", Access.SERVER, this::shipped),
        new Endpoint(POST, "/api/tunings", Access.SERVER, this::begin),
        new Endpoint(
            GET,
            "/api/tunings/{tuning}",
            Access.SERVER,
            call -> JobResponses.json(sweeps.tuning(id(call)))),
        new Endpoint(
            DELETE,
            "/api/tunings/{tuning}",
            Access.SERVER,
            call -> JobResponses.json(sweeps.cancelTuning(id(call)))));
  }

  private CompletionStage<HttpResponse> shipped(Call call) {
    return Answers.now(
        Bodies.json(
            json -> {
              json.writeArrayFieldStart("files");
              for (RulePack pack : RulePack.values()) {
                json.writeStartObject();
                json.writeStringField("name", pack.fileName());
                json.writeStringField("text", pack.text());
                json.writeEndObject();
              }
              json.writeEndArray();
            }));
  }

  /**
   * What shall be judged.
   *
   * @param rules the text of a rule file
   * @param against that of an older version, to say what has changed
   * @param alertmanager the text of its configuration; with it, what people are told is judged
   * @param require what must be achieved, as {@code recall>=0.95,p95-delay<=2m}
   * @param scenario a name, the text of a scenario file, or the same as an object
   * @param firstSeed 1 unless given
   * @param lastSeed included; twenty seeds unless given
   * @param model overrides the scenario's model version
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record TuneOrder(
      @Nullable String rules,
      @Nullable String against,
      @Nullable String alertmanager,
      @Nullable String require,
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model) {}

  private CompletionStage<HttpResponse> begin(Call call) {
    return call.json(TuneOrder.class)
        .thenCompose(order -> Answers.begun("/api/tunings", id -> sweeps.begin(read(id, order))));
  }

  private TuningOrder read(String id, TuneOrder order) {
    if (order.rules() == null) {
      throw new Problem(StatusCodes.BAD_REQUEST, "rules is required: the contents of a rule file");
    }
    try {
      Routing routing =
          order.alertmanager() == null
              ? Routing.usual()
              : Routing.read("alertmanager", order.alertmanager());
      RuleFile file = RuleFile.read("rules", order.rules(), RuleFile.Dialect.DEFAULT);
      Optional<RuleBook> old = Optional.empty();
      if (order.against() != null) {
        old =
            Optional.of(
                RuleBook.of(
                    RuleFile.read("against", order.against(), RuleFile.Dialect.DEFAULT), routing));
      }
      return new TuningOrder(
          id,
          Bodies.text(order),
          order.rules(),
          file,
          RuleBook.of(file, routing),
          old,
          scenario(order),
          seeds(order),
          order.require() == null ? List.of() : Requirement.parse(order.require()),
          order.alertmanager() != null);
    } catch (BadFileException e) {
      throw new Problem(StatusCodes.BAD_REQUEST, "invalid rules")
          .with("problems", e.problems().stream().map(Object::toString).toList());
    } catch (IllegalArgumentException e) {
      throw new Problem(StatusCodes.BAD_REQUEST, "require: " + e.getMessage());
    }
  }

  private Scenario scenario(TuneOrder order) {
    ScenarioFolder.Named named = scenarios.resolve(order.scenario()).under(order.model());
    Scenario scenario = founder.read(named);
    if (Experiment.byClass(scenario).faults().isEmpty()) {
      throw new Problem(
          StatusCodes.BAD_REQUEST,
          "the scenario has no faults to detect; add a fault to its timeline");
    }
    return scenario;
  }

  private static Seeds seeds(TuneOrder order) {
    long first = order.firstSeed() == null ? 1 : order.firstSeed();
    long last = order.lastSeed() == null ? first + 19 : order.lastSeed();
    long count = last - first + 1;
    if (count < 2 || count > MOST_SEEDS) {
      throw new Problem(
              StatusCodes.BAD_REQUEST,
              "seed range %d..%d has size %d; expected 2 to %d seeds"
                  .formatted(first, last, count, MOST_SEEDS))
          .with("limit", MOST_SEEDS);
    }
    return Seeds.of(first, last);
  }

  private static String id(Call call) {
    return call.variable("tuning");
  }
}
