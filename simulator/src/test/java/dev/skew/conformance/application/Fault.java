package dev.skew.conformance.application;

import dev.skew.conformance.application.ApplicationLab.Defect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A fault on both sides.
 *
 * @param seconds the time from {@code begin} to {@code end}
 */
record Fault(String name, int seconds, Action begin, Action end, List<Entry> timeline) {

  static final int HEALTHY_SECONDS = 60;
  private static final int FAULT_SECONDS = 120;
  private static final int RECOVERY_SECONDS = 45;

  /** Counted from the start of the fault. */
  static final int OBSERVED_SECONDS = FAULT_SECONDS + RECOVERY_SECONDS;

  private static final int ROLLING_SECONDS = 30;
  private static final String[] ORDERS = {"orders-0", "orders-1"};
  private static final String RELEASE = "service release --service orders --version v3.0.0 ";

  interface Action {
    void apply(ApplicationLab lab) throws IOException, InterruptedException;
  }

  /** A command for Skew, in seconds since the start of the fault. */
  record Entry(int second, String command) {}

  static List<Fault> all(Stack stack) {
    List<Fault> faults = new ArrayList<>(common(stack));
    if (stack.hasQueue()) {
      faults.add(down("consumer-stopped", "worker", "TERM", "unit stop --nodes worker-0"));
      faults.add(
          defect(
              "consumer-slow",
              Defect.slow(20),
              "service slow --service worker --factor 20",
              "worker"));
    }
    if (stack == Stack.NODEJS) {
      faults.add(
          lasting(
              "loop-blocked",
              Fault::switchBlocking,
              Fault::switchBlocking,
              RELEASE + "--block 700ms --endpoint \"POST /orders\""));
    }
    return faults;
  }

  private static void switchBlocking(ApplicationLab lab) throws IOException, InterruptedException {
    for (String each : ORDERS) {
      lab.processes().signalAll(each, "USR2");
    }
  }

  /** The faults whose name matches the regular expression {@code -Dfaults}, or else this one. */
  static List<Fault> selected(Stack stack, String otherwise) {
    Pattern pattern = Pattern.compile(System.getProperty("faults", otherwise));
    return all(stack).stream().filter(each -> pattern.matcher(each.name()).find()).toList();
  }

  private static List<Fault> common(Stack stack) {
    String kill = "node crash --kind kill --nodes ";
    String restart = "chaos node restart --down " + stack.restartSeconds + "s --nodes ";
    return List.of(
        frozen("db-frozen", "postgres", "node pause --nodes postgres-0"),
        down("db-stopped", "postgres", "INT", "unit stop --nodes postgres-0"),
        lasting(
            "table-lock",
            lab -> lab.processes().start("lock"),
            lab -> lab.processes().stop("lock", "KILL"),
            "postgres migration --takes " + FAULT_SECONDS + "s"),
        defect(
            "payments-slow",
            Defect.slow(100),
            "service slow --service payments --factor 100",
            "payments"),
        down("payments-killed", "payments", "KILL", kill + "payments-0"),
        down("orders-killed", "orders-0", "KILL", kill + "orders-0"),
        frozen("orders-frozen", "orders-0", "node pause --nodes orders-0"),
        defect(
            "leak",
            Defect.leak(0.05),
            RELEASE + "--leak-connections 5% --dependency postgres",
            ORDERS),
        defect("bad-release", Defect.fail(0.3), RELEASE + "--fail 30%", ORDERS),
        new Fault(
            "rolling-restart",
            ROLLING_SECONDS,
            lab -> lab.restart("orders-0", "TERM"),
            lab -> lab.restart("orders-1", "TERM"),
            List.of(
                new Entry(0, restart + "orders-0"),
                new Entry(ROLLING_SECONDS, restart + "orders-1"))),
        lasting(
            "surge",
            lab -> lab.users().setRate(stack.rate * stack.surgeFactor),
            lab -> lab.users().setRate(stack.rate),
            "workload --factor " + stack.surgeFactor),
        defect(
            "memory-leak",
            Defect.retain(stack.leakKibibytes * 1024),
            RELEASE + "--leak-memory " + stack.leakKibibytes + "KiB",
            ORDERS));
  }

  private static Fault frozen(String name, String process, String chaos) {
    return lasting(
        name,
        lab -> lab.processes().signalAll(process, "STOP"),
        lab -> lab.processes().signalAll(process, "CONT"),
        chaos);
  }

  private static Fault down(String name, String process, String signal, String chaos) {
    return lasting(
        name, lab -> lab.processes().stop(process, signal), lab -> lab.start(process), chaos);
  }

  private static Fault defect(String name, Defect defect, String chaos, String... processes) {
    return lasting(name, lab -> lab.set(defect, processes), lab -> lab.repair(processes), chaos);
  }

  private static Fault lasting(String name, Action begin, Action end, String chaos) {
    Entry entry = new Entry(0, "chaos " + chaos + " --duration " + FAULT_SECONDS + "s");
    return new Fault(name, FAULT_SECONDS, begin, end, List.of(entry));
  }
}
