package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs every recorded experiment over many seeds and compares the results with the recordings.
 *
 * @param runner runs one repetition; a pure function, because it is called on several threads
 * @param seeds repetitions of each experiment, with seeds that count up from 1
 * @param jobs the number of threads, which does not affect the result
 * @param progress receives the name of each finished experiment
 */
public record FidelityStudy(
    BiFunction<Experiment, Seed, Observations> runner,
    int seeds,
    int jobs,
    Consumer<String> progress) {

  /**
   * Extra runs for experiments with few repetitions, where each run yields one value per metric.
   */
  private static final int RUNS_PER_SEED_IF_SPARSE = 2;

  private static final int FEW_REPETITIONS = 3;

  public FidelityStudy {
    if (seeds < 1 || jobs < 1) {
      throw new IllegalArgumentException(
          "seeds and jobs must be positive, got " + seeds + " and " + jobs);
    }
  }

  /** Simulates all experiments and compares each metric that was recorded. */
  public FidelityReport run(RecordingSet recordings) {
    Map<Experiment, List<Observations>> observed = new LinkedHashMap<>();
    ExecutorService executor = Executors.newFixedThreadPool(jobs);
    try {
      Map<Experiment, List<Future<Observations>>> running = new LinkedHashMap<>();
      for (Experiment experiment : recordings.experiments()) {
        running.put(experiment, submitAll(executor, experiment));
      }
      for (Experiment control : Controls.of(recordings.experiments())) {
        running.put(control, submitAll(executor, control));
      }
      running.forEach(
          (experiment, repetitions) -> {
            observed.put(experiment, resultsOf(repetitions));
            progress.accept(experiment.name());
          });
    } finally {
      executor.shutdownNow();
    }
    return FidelityReport.of(observed);
  }

  private List<Future<Observations>> submitAll(ExecutorService executor, Experiment experiment) {
    List<Future<Observations>> running = new ArrayList<>();
    int runs = seeds * (isSparse(experiment) ? RUNS_PER_SEED_IF_SPARSE : 1);
    for (int i = 0; i < runs; i++) {
      Seed seed = new Seed(1L + i).fork("fidelity", experiment.name());
      running.add(executor.submit(() -> runner.apply(experiment, seed)));
    }
    return running;
  }

  private static boolean isSparse(Experiment experiment) {
    return experiment instanceof Experiment.Partition
        && experiment.recorded().repetitions() <= FEW_REPETITIONS;
  }

  private static List<Observations> resultsOf(List<Future<Observations>> running) {
    List<Observations> results = new ArrayList<>(running.size());
    for (Future<Observations> one : running) {
      try {
        results.add(one.get());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while experiments were running", e);
      } catch (ExecutionException e) {
        throw new IllegalStateException("an experiment failed: " + e.getCause(), e.getCause());
      }
    }
    return results;
  }
}
