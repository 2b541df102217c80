package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.session.Bastion;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restored session answers as the original does. */
class SavedSessionIT {

  private static final String ETCD = "topology: { nodes: [{ role: etcd, count: 3 }] }";

  private static Bastion open() {
    RunRequest request = RunRequest.of(TestScenarios.read("name: t\nduration: 1h\n" + ETCD), 1);
    Bastion bastion =
        new Bastion(
            request,
            List.of(),
            AlertingConfig.of(request.scenario().builtInRules()),
            RunListener.NONE);
    bastion.advanceTo(5 * SimTime.SECOND);
    return bastion;
  }

  private static String type(Bastion bastion, String user, String lines) {
    StringBuilder text = new StringBuilder();
    for (String line : lines.split(" THEN ", -1)) {
      bastion.type(
          user,
          bastion.run().nowNanos(),
          line,
          (act, number) -> true,
          answer -> text.append(answer.text()));
      bastion.advanceTo(bastion.run().nowNanos() + 2 * SimTime.SECOND);
    }
    return text.toString();
  }

  private static List<String> restore(Bastion bastion) {
    return bastion
        .shellOf("restored")
        .restore(new SavedSession(bastion.shellOf("original").save().entries()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          declare -A m=([z]=1 [a]=2); a=({0..11}); declare -rx r=é | echo ${!m[@]} ${a[@]}; printenv r; r=2
          unset HOME; set -u -- a b; false | echo $? $2; echo $HOME
          f() { echo "f $1"; }; function g { f g; }; alias h=g | h
          echo $RANDOM | echo $RANDOM; history THEN !1
          mkdir 'a b'; cd 'a b'; echo pwd > s; chmod +x s | ./s; ls -l; cd -
          x=1; ssh etcd-1 THEN x=2; echo hi > f; sudo -i | whoami THEN exit THEN cat f; echo $x THEN exit THEN echo $x
          etcdctl --endpoints etcd-0:2379 snapshot save /backup/a.db THEN mv /backup/a.db b.db | ls /backup; etcdctl snapshot status b.db
          """)
  void keepsState(String lines, String check) {
    try (Bastion bastion = open()) {
      type(bastion, "original", lines);

      assertThat(restore(bastion)).isEmpty();
      assertThat(bastion.shellOf("restored").save().entries())
          .isEqualTo(bastion.shellOf("original").save().entries());
      assertThat(type(bastion, "restored", check))
          .isEqualTo(type(bastion, "original", check))
          .isNotEqualTo(type(bastion, "new", check));
    }
  }

  @Test
  void countsSecondsFromTheOriginalStart() {
    try (Bastion bastion = open()) {
      type(bastion, "original", "true THEN true");
      restore(bastion);

      assertThat(type(bastion, "restored", "echo $SECONDS")).isEqualTo("4\n");
    }
  }

  @Test
  void omitsTheLocalsOfARunningFunction() {
    try (Bastion bastion = open()) {
      type(bastion, "original", "x=global; f() { local x=local; sleep 60; }; f argument");
      restore(bastion);

      assertThat(type(bastion, "restored", "echo $x $1")).isEqualTo("global\n");
    }
  }

  @Test
  void reportsAFunctionThatCannotBeRestored() {
    try (Bastion bastion = open()) {
      type(bastion, "original", "f() { cat <<END; }\ntext\nEND");

      assertThat(restore(bastion)).containsExactly("function f");
    }
  }

  /** Journals hold these entries. */
  @Test
  void readsTheStoredFormat() {
    Map<String, List<String>> entries =
        Map.of(
            "login@1 user",
            List.of("root", "etcd-1"),
            "login@1 directory",
            List.of("/tmp"),
            "variable@1 a",
            List.of("x", "0", "y", "5", "a"),
            "function@1 f",
            List.of("f() { ./s; }"),
            "alias@1 g",
            List.of("f"),
            "file etcd-1:/tmp/s",
            List.of("whoami\n", "executable", "root", "0"),
            "history 1",
            List.of("g; echo ${a[5]}"));
    try (Bastion bastion = open()) {
      bastion.shellOf("restored").restore(new SavedSession(entries));

      assertThat(type(bastion, "restored", "!1")).endsWith("root\ny\n");
    }
  }
}
