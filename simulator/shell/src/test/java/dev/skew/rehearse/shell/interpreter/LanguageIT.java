package dev.skew.rehearse.shell.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Shells;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.session.SingleUserShell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behavior that cannot be compared with bash: hosts, virtual time, limits and terminals. */
class LanguageIT {

  private final SingleUserShell session = Shells.open();
  private final Shell shell = session.shell();

  @AfterEach
  void close() {
    session.close();
  }

  private String type(String line) {
    return session.type(line).text();
  }

  private long seconds() {
    return session.run().nowNanos() / SimTime.SECOND - 20;
  }

  private List<String> complete(String line) {
    return shell.complete(line, line.length()).candidates();
  }

  /** Installs {@code ticks}, which prints a line every second without end. */
  private void installTicks() {
    shell.install("ticks", "count seconds", "ticks\n", call -> tick(1));
  }

  private static Turn tick(int number) {
    return new Turn.Output(
        ShellAnswer.of("tick " + number),
        () -> new Turn.Sleep(Duration.ofSeconds(1), () -> tick(number + 1)));
  }

  @Test
  void outputKeepsItsOrderAcrossStreams() {
    ShellAnswer answer = session.type("echo a; echo b >&2; echo c");

    assertThat(answer.text()).isEqualTo("a\nb\nc\n");
    assertThat(answer.out()).isEqualTo("a\nc\n");
    assertThat(answer.after(3).text()).isEqualTo("\nc\n");
  }

  @Test
  void sshJoinsItsWordsForAFreshRemoteShell() {
    assertThat(
            type("export x=1; ssh -o ConnectTimeout=5 root@store-0 echo '$HOSTNAME [$x];' whoami"))
        .isEqualTo("store-0 []\nroot\n");
    assertThat(
            type(
                "ssh store-1 -l root 'echo a > /tmp/f'; ssh store-1 cat /tmp/f; test -e /tmp/f; echo $?"))
        .isEqualTo("a\n1\n");
    assertThat(type("scp store-1:/tmp/f . && cat f")).isEqualTo("a\n");
    assertThat(type("ssh store-2 <<'EOF'\necho $HOSTNAME\nexit 3\nEOF\necho $?"))
        .isEqualTo("store-2\n3\n");
  }

  @Test
  void sshConsumesItsInputByDefault() {
    String loop = "printf 'store-0\\nstore-1\\n' | while read h; do ssh OPTION $h echo $h; done";

    assertThat(type(loop.replace("OPTION", ""))).isEqualTo("store-0\n");
    assertThat(type(loop.replace("OPTION", "-n"))).isEqualTo("store-0\nstore-1\n");
  }

  @Test
  void sshToADeadMachineTimesOut() {
    type("chaos node crash --nodes store-1");

    assertThat(session.type("ssh -o ConnectTimeout=2 store-1 true"))
        .isEqualTo(
            ShellAnswer.failure(255, "ssh: connect to host store-1 port 22: Connection timed out"));
    assertThat(seconds()).isEqualTo(2);
  }

  @Test
  void loginsNestAndThePromptFollows() {
    List<String> prompts = new ArrayList<>();
    for (String line :
        List.of("ssh store-0", "cd /tmp", "sudo -i", "exit", "set -e; false", "exit")) {
      type(line);
      prompts.add(shell.prompt());
    }

    assertThat(prompts)
        .containsExactly(
            "oncall@store-0:~$ ",
            "oncall@store-0:/tmp$ ",
            "root@store-0:~# ",
            "oncall@store-0:/tmp$ ",
            "oncall@store-0:/tmp$ ",
            "oncall@skew:~$ ");
    assertThat(shell.hasExited()).isFalse();
    type("exit");
    assertThat(shell.hasExited()).isTrue();
  }

  @Test
  void aliasesAndHistoryExpand() {
    type("alias say='echo said' echo='echo -n'");

    assertThat(type("say 'a  b'")).isEqualTo("said a  b");
    type("unalias -a; whoami");
    type("whoami");
    assertThat(type("sudo -E !!")).isEqualTo("sudo -E whoami\nroot\n");
    assertThat(type("history 2")).isEqualTo("    5  sudo -E whoami\n    6  history 2\n");
  }

  @Test
  void timeTimeoutAndWatchUseVirtualTime() {
    installTicks();

    assertThat(type("time sleep 1.5")).startsWith("\nreal\t0m1.500s\n");
    assertThat(type("timeout 2.5 ticks; echo $?")).isEqualTo("tick 1\ntick 2\ntick 3\n124\n");
    assertThat(type("watch -tg -n 2 '[ $SECONDS -gt 7 ] && echo late || echo early' | cat"))
        .isEqualTo("early\nearly\nlate\n");
    assertThat(seconds()).isEqualTo(8);
    assertThat(type("ticks | head -n 2")).isEqualTo("tick 1\ntick 2\n");
  }

  @Test
  void anInterruptKeepsTheOutputAndRestoresTheShell() {
    installTicks();
    List<String> seen = new ArrayList<>();

    ShellAnswer answer =
        session.type(
            "x=1; f() { local x=2; ticks | grep -v 2; }; f; echo no",
            soFar -> seen.add(soFar.text()) && seen.size() < 3);

    assertThat(seen).containsExactly("tick 1\n", "tick 1\n", "tick 1\ntick 3\n");
    assertThat(answer).isEqualTo(new ShellAnswer("tick 1\ntick 3\n", "", 130));
    assertThat(type("echo $? $x; sleep 5")).isEqualTo("130 1\n");
    assertThat(seconds()).isEqualTo(7);
  }

  @Test
  void aCanceledLineDoesNotResume() {
    Turn.Sleep sleep = (Turn.Sleep) shell.type("echo a; sleep 1; x=1");

    assertThat(shell.output().text()).isEqualTo("a\n");
    assertThat(shell.cancel().exitCode()).isEqualTo(130);
    assertThat(sleep.then().get()).isEqualTo(Turn.done(new ShellAnswer("a\n", "", 130)));
    assertThat(type("echo \"[$x]\"")).isEqualTo("[]\n");
  }

  @Test
  void aDelegatedCommandIsAnsweredByTheCaller() {
    shell.delegate("claim", "name a fault", "claim FAULT\n");

    Turn.Request request = (Turn.Request) shell.type("claim crash $(echo store-1) || echo wrong");

    assertThat(request.call().words()).containsExactly("crash", "store-1");
    assertThat(request.then().apply(ShellAnswer.failure(1, ""))).isEqualTo(Turn.print("wrong"));
  }

  @Test
  void thePaceIsChargedOncePerTypedCommand() {
    List<String> charged = new ArrayList<>();
    shell.beforeTool(
        call -> {
          charged.add(call.tool());
          return Duration.ofSeconds(15);
        });

    type(
        "x=$(ssh store-0 date | grep 2026); [ -n \"$x\" ] && timeout 1 sudo date; kubectl exec store-0 -- date");

    assertThat(charged).containsExactly("ssh", "date", "kubectl");
    assertThat(seconds()).isEqualTo(45);
  }

  @Test
  void completesCommandsArgumentsNodesVariablesAndFiles() {
    type("my_node=1; echo > notes.txt; ssh store-1 'echo > /tmp/remote'");

    assertThat(complete("date | sudo kubec")).containsExactly("kubectl");
    assertThat(complete("kubectl rollout rest")).containsExactly("restart");
    assertThat(complete("ssh store-1 sudo systemctl st"))
        .containsExactly("start", "status", "stop");
    assertThat(complete("timeout --pre")).containsExactly("--preserve-status");
    assertThat(complete("ssh sto")).containsExactly("store-0", "store-1", "store-2");
    assertThat(complete("echo \"$my")).containsExactly("$my_node");
    assertThat(complete("cat no")).containsExactly("notes.txt");
    assertThat(complete("ssh store-1 cat /tmp/r")).containsExactly("/tmp/remote");
    assertThat(shell.complete("cd /tm && pwd", 6)).isEqualTo(new Completion(3, List.of("/tmp/")));
  }

  @Test
  void pastedQueriesAreDistinguishedFromShellLines() {
    List<String> queries =
        List.of(
            "up",
            "up == 0",
            "time() - a_b",
            "sort(up)",
            "sum by (job) (up)",
            "a_b / c_d",
            "a_b>5",
            "100 * a_b",
            "(a_b - c_d) / e_f",
            "((a_b - 1) / 2)",
            "a_b{c=\"d\"}[5m]",
            "-a_b");
    List<String> commands =
        List.of(
            "a_b=1",
            "a_b+=1",
            "a_b[0]=1",
            "a_b() { :; }",
            "a_b -x",
            "a_b /tmp/",
            "(cd /tmp)",
            "((a_b > 1))",
            "time (date)",
            "if(true)",
            "2>&1 date",
            "sort <(date)",
            "echo {a,b}",
            "a_b.sh");

    assertThat(queries)
        .allMatch(line -> QueryDetector.isExpression(line, name -> Manual.find(name).isPresent()));
    assertThat(commands)
        .noneMatch(line -> QueryDetector.isExpression(line, name -> Manual.find(name).isPresent()));
    type("is_up() { echo mine; }");
    assertThat(type("is_up")).isEqualTo("mine\n");
  }

  @Test
  void openConstructsRequireAnotherLine() {
    assertThat(
            List.of(
                "for h in a b; do",
                "if true; then :",
                "f() {",
                "cat <<EOF\na",
                "echo $(date",
                "case a in",
                "[[ a",
                "a=(1",
                "echo ${a"))
        .allMatch(Shell::isUnfinished);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      value = {
        "sleep 1 &                              ~ background jobs (&) are not supported",
        "move-leader <id> --force               ~ <id> is a placeholder",
        "echo @(a|b)                            ~ extended globs",
        "echo ${x@Q}                            ~ ${x@Q} is not supported",
        "shopt -s nullglob                      ~ shopt is not supported",
        "vim notes                              ~ editors are not supported",
        "up | grep etcd                         ~ use promql",
        "read x                                 ~ reading from the keyboard is not supported",
        "ssh -L 1:a:1 store-0                   ~ option -L is not supported",
        "echo 'a                                ~ unterminated quote ' at character 6",
        "while :; do :; done                    ~ step limit exceeded",
        "while :; do sleep 1h; done             ~ time limit exceeded",
        "f() { f | f; }; f                      ~ nesting depth exceeded",
        "x=x; echo $((x))                       ~ recursion level exceeded",
        "x=a; while :; do x=$x$x; done          ~ too long",
        "yes > /dev/null                        ~ step limit exceeded",
        "x=$(yes)                               ~ output limit",
        "echo {1..999}{1..999}                  ~ brace expansion is limited",
        "for i in {1..2000}; do : >$i || exit; done ~ Disk quota exceeded",
      })
  void unsupportedOrUnboundedCommandsReportAnError(String line, String reason) {
    ShellAnswer answer = session.type(line);

    assertThat(answer.err()).contains(reason);
    assertThat(answer.exitCode()).isNotZero();
    assertThat(type("echo fine")).isEqualTo("fine\n");
  }

  @Test
  void longAndDeepLinesDoNotOverflowTheStack() {
    assertThat(type("true && ".repeat(5_000) + "echo end")).isEqualTo("end\n");
    assertThat(type("echo " + "$(".repeat(5_000))).contains("nested 60 deep");
    assertThat(type("echo $((" + "(".repeat(5_000) + "1" + ")".repeat(5_000) + "))"))
        .contains("recursion level");
  }
}
