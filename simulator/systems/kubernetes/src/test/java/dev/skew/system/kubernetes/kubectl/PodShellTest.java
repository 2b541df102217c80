package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodShellTest extends ClusterShell {

  @Test
  void aContainerReadsTheClockOfItsNodeAndCannotSetIt() {
    run("ssh " + field("pod/queue-0", ".spec.nodeName") + " sudo date -s @1900000000");

    assertThat(run("kubectl exec queue-0 -c proxy -- date +%Y")).isEqualTo("2030\n");
    assertThat(fail("kubectl exec queue-0 -- date -us tomorrow")).contains("not permitted");
  }

  private static final String EXEC = "kubectl exec deploy/web -- ";
  private static final String CAT = EXEC + "cat /sys/fs/cgroup/";

  @Test
  void aContainerHasTheUsualVariables() {
    assertThat(run(EXEC + "env"))
        .contains(
            "HOME=/root\n", "KUBERNETES_SERVICE_HOST=10.96.0.1\n", "LEVEL=info\n", "PATH=/usr/");
    assertThat(run(EXEC + "sh -c 'echo $KUBERNETES_SERVICE_PORT | grep 4'")).isEqualTo("443\n");
  }

  @Test
  void theCgroupShowsItsLimitsAndUsage() {
    assertThat(run(CAT + "cpu.max /sys/fs/cgroup/memory.max")).isEqualTo("max 100000\n268435456\n");
    assertThat(run(CAT + "cpu.stat")).contains("nr_periods 0\nnr_throttled 0\n");
    long mebibytes = Long.parseLong(run(CAT + "memory.current").strip()) >> 20;
    assertThat(run("sleep 20; kubectl top pods -l app=web")).contains(" " + mebibytes + "Mi");

    run("kubectl set resources deploy/web --requests cpu=1m --limits cpu=2m");
    run("kubectl rollout status deploy/web; sleep 5");

    assertThat(run(CAT + "cpu.max")).isEqualTo("200 100000\n");
    assertThat(run(CAT + "cpu.stat")).containsPattern("nr_periods ([1-9]\\d+)\nnr_throttled \\1\n");
  }

  @Test
  void whatIsNotSimulatedFailsWithAHint() {
    assertThat(fail(EXEC + "top -bn1"))
        .contains("exec: \"top\": executable file not found in $PATH\nhint: ", "cpu.stat");
    assertThat(fail(CAT + "io.stat")).contains("not supported in the simulation");
    assertThat(fail(EXEC + "sh -c 'cat /sys/fs/cgroup/cpu.stat | grep thr'"))
        .contains("filter their output outside the pod");
  }
}
