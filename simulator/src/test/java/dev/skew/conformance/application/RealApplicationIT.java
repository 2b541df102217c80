package dev.skew.conformance.application;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.skew.kernel.Batches;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.opentest4j.TestAbortedException;

/** Compares Skew with new runs of the real applications; {@code -Dupdate=true} records them. */
@Tag("soak")
@Order(1)
@ResourceLock(Soak.LABS)
@Tag(Soak.LONG)
class RealApplicationIT {

  private static final int LABS = Integer.getInteger("labs", 13);
  private static final boolean UPDATE = Boolean.getBoolean("update");

  private final ExecutorService startPool = Executors.newFixedThreadPool(2);
  private final ExecutorService runPool = Executors.newCachedThreadPool();
  private final Map<Stack, Map<String, Outcome>> outcomes = new LinkedHashMap<>();
  private final List<DynamicTest> tests = new ArrayList<>();

  @TestFactory
  List<DynamicTest> skewPredictsTheRealAlerts() throws Exception {
    List<Trial> trials = new ArrayList<>();
    for (Stack stack : Stack.selected()) {
      try {
        if (!UPDATE) {
          stack.assumeRecorded();
        }
        String versions = stack.prepare();
        Fault.selected(stack, "").forEach(fault -> trials.add(new Trial(stack, fault, versions)));
      } catch (TestAbortedException missing) {
        report(stack.toString(), missing);
      }
    }
    // Each batch mixes the stacks, and the trials of a fault are apart, so that the load is even.
    int batches = (trials.size() + LABS - 1) / LABS;
    for (List<Trial> batch :
        trials.stream().collect(groupingBy(each -> position(each) % batches)).values()) {
      runTogether(batch);
    }
    repeatDisturbed(trials);
    outcomes.forEach(
        (stack, real) -> tests.add(dynamicTest(stack.toString(), () -> check(stack, real))));
    return tests;
  }

  /**
   * Labs on a busy machine disturb each other, so a doubtful run is repeated with fewer neighbors.
   * Skew's predictions do not select these runs, and the second result stands whatever it is.
   */
  private void repeatDisturbed(List<Trial> trials) throws Exception {
    Map<Stack, Map<String, Outcome>> recorded = new LinkedHashMap<>();
    for (Stack stack : outcomes.keySet()) {
      recorded.put(stack, Outcome.read(stack.recorded()));
    }
    List<Trial> disturbed = new ArrayList<>();
    for (Trial trial : trials) {
      Optional<Outcome> first = find(outcomes, trial);
      if (first.isPresent() && first.get().seemsDisturbed(find(recorded, trial))) {
        System.err.printf("%s is repeated after: %s%n", trial, first.get());
        disturbed.add(trial);
      }
    }
    for (List<Trial> batch : Batches.of(disturbed, (LABS + 1) / 2)) {
      runTogether(batch);
    }
  }

  private static Optional<Outcome> find(Map<Stack, Map<String, Outcome>> all, Trial trial) {
    return Optional.ofNullable(all.get(trial.stack())).map(each -> each.get(trial.fault().name()));
  }

  private static int position(Trial trial) {
    List<String> faults = Fault.selected(trial.stack(), "").stream().map(Fault::name).toList();
    return Stack.selected().indexOf(trial.stack()) + faults.indexOf(trial.fault().name());
  }

  /** Starting a lab would cause latency alerts in others, so all start before any is monitored. */
  private void runTogether(List<Trial> trials) throws Exception {
    List<ApplicationLab> labs = new ArrayList<>();
    try {
      List<Callable<ApplicationLab>> starts = new ArrayList<>();
      for (Trial trial : trials) {
        ApplicationLab lab = new ApplicationLab(trial.stack(), trial.fault().name());
        labs.add(lab);
        starts.add(
            () -> {
              lab.startServers();
              return lab;
            });
      }
      List<Callable<Outcome>> runs = new ArrayList<>();
      for (Future<ApplicationLab> lab : startPool.invokeAll(starts)) {
        Trial trial = trials.get(runs.size());
        runs.add(() -> trial.run(lab.get()));
      }
      List<Future<Outcome>> results = runPool.invokeAll(runs);
      for (int i = 0; i < trials.size(); i++) {
        collect(trials.get(i), results.get(i));
      }
    } finally {
      for (ApplicationLab lab : labs) {
        try {
          lab.close();
        } catch (IOException | RuntimeException e) {
          report("closing " + lab.logs(), e);
        }
      }
    }
  }

  private void collect(Trial trial, Future<Outcome> result) throws Exception {
    try {
      Map<String, Outcome> one = Map.of(trial.fault().name(), result.get());
      outcomes.computeIfAbsent(trial.stack(), stack -> new TreeMap<>()).putAll(one);
      Outcome.merge(Stack.LOGS.resolve(trial.stack() + "/real.txt"), one);
      if (UPDATE) {
        Outcome.merge(trial.stack().recorded(), one);
      }
    } catch (ExecutionException e) {
      report(trial.toString(), e);
    }
  }

  /** Fails or skips a test of its own, so that the other labs go on. */
  private void report(String name, Exception problem) {
    tests.add(
        dynamicTest(
            name,
            () -> {
              throw problem;
            }));
  }

  private static void check(Stack stack, Map<String, Outcome> real) throws Exception {
    assertThat(real.entrySet())
        .as("the runs, in which no alert may precede the fault")
        .noneMatch(run -> run.getValue().hasEarlyAlert());
    if (!UPDATE) {
      Comparison.of(real, Prediction.of(stack, Fault.selected(stack, ""))).assertWithinBounds();
    }
  }

  @AfterEach
  void stopThreads() {
    startPool.shutdownNow();
    runPool.shutdownNow();
  }
}
