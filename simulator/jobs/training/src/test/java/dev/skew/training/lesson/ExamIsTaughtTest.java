package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.training.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The lessons have the learner type everything that the exam's reference responder types. */
class ExamIsTaughtTest {

  @Test
  void eachCommandOfTheReferenceResponderIsInALesson() throws IOException {
    Set<String> needed =
        ScriptCommands.of(
            Files.readString(Checkout.ROOT.resolve("scenarios/course/final-exam.sh")));
    Set<String> taught = new TreeSet<>();
    Course.standard().lessons().stream()
        .flatMap(each -> each.lesson().steps().stream())
        .forEach(step -> taught.addAll(ScriptCommands.of(step.run())));

    assertThat(needed)
        .contains("tc qdisc del", "claim qdisc", "promql app_info", "nodetool repair");
    assertThat(taught).containsAll(needed);
  }

  @Test
  void commandsAreFoundInSubstitutionsVariablesAndRemoteLines() {
    String script =
        """
        # reboot
        first() { head -1; }
        node=$(promql 'sum by (node_name) (rate(a_total{b_c="d"}[1m])) or up' | first)
        case $(ssh $node 'sudo iptables -S; df') in
          *DROP*) fix='tc qdisc del dev eth0 root' ;;
        esac
        for n in a b; do ssh $(echo $n) sudo $fix; done
        until nodetool -h $node repair; do kubectl delete pvc/data-$node; done
        """;

    assertThat(ScriptCommands.of(script))
        .containsExactlyInAnyOrder(
            "promql a_total",
            "promql up",
            "ssh",
            "iptables -S",
            "df",
            "tc qdisc del",
            "nodetool repair",
            "kubectl delete pvc");
  }
}
