package dev.skew.serve.sweep;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.BetterFile;
import dev.skew.rehearse.tune.Experiment;
import dev.skew.rehearse.tune.RuleBook;
import dev.skew.rehearse.tune.Tuner;
import dev.skew.rehearse.tune.Tuning;
import dev.skew.rehearse.tune.Tuning.Seeds;
import dev.skew.serve.result.TuneReport;
import dev.skew.serve.sweep.TuningProgress.Outcome;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lives through the seeds of a tuning, one after the other. For one thread at a time. */
final class TuningRun {

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();

  private final TuningOrder order;
  private final Tuner tuner;

  TuningRun(TuningOrder order) {
    this.order = order;
    Tuner.Setup setup = Tuner.Setup.of(order.book(), List.of(Experiment.byClass(order.scenario())), order.seeds());
    this.tuner = new Tuner(new Simulation(), order.old().map(setup::against).orElse(setup));
  }

  /**
   * Lives through the next seed.
   *
   * @return the report after the last one
   */
  Optional<Outcome> step() {
    return tuner.step() ? Optional.empty() : Optional.of(outcome(tuner.tuning()));
  }

  private Outcome outcome(Tuning tuning) {
    return new Outcome(json(tuning), better(tuning));
  }

  private @Nullable String better(Tuning tuning) {
    try {
      String better = BetterFile.of("rules", order.text(), tuning);
      return better.equals(order.text()) ? null : better;
    } catch (BadFileException e) {
      return null; // what is recommended stands in the report as well
    }
  }

  private String json(Tuning tuning) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      TuneReport.of(order.file(), tuning, order.requirements(), order.isByPages()).writeTo(json);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
