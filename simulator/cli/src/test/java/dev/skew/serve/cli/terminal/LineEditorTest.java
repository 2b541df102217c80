package dev.skew.serve.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.serve.cli.console.Console;
import dev.skew.testkit.Poll;
import dev.skew.training.live.Session;
import dev.skew.training.progress.Notice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Presses keys on a terminal emulated by JLine. */
class LineEditorTest {

  private static final String UP = "\u001bOA";
  private static final String LEFT = "\u001bOD";

  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final FakeSession session = new FakeSession();
  private LineDisciplineTerminal terminal;
  private FutureTask<Integer> editor;

  private static final class FakeSession implements Session {

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();

    @Override
    public String prompt() {
      return lines.size() + "$ ";
    }

    @Override
    public boolean hasExited() {
      return lines.contains("exit");
    }

    @Override
    public boolean hasEnded() {
      return false;
    }

    @Override
    public int run(String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
      lines.add(line);
      if (line.equals("ping")) {
        output.accept(ShellAnswer.of("first reply \u001b]0;title\u0007"));
        Poll.until(isInterrupted::getAsBoolean);
      }
      return 0;
    }

    @Override
    public Completion complete(String line, int cursor) {
      return new Completion(line.lastIndexOf(' ') + 1, List.of("etcd-0", "etcd-1", "store-0"));
    }

    @Override
    public List<Notice> poll() {
      List<Notice> drained = new ArrayList<>();
      notices.drainTo(drained);
      return drained;
    }
  }

  @BeforeEach
  void open() throws IOException {
    terminal = new LineDisciplineTerminal("test", "xterm", screen, UTF_8);
    terminal.setSize(Size.of(80, 24));
    PrintStream none = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Console console = new Console(InputStream.nullInputStream(), none, none, false, true, true, 80);
    editor = new FutureTask<>(new LineEditor(terminal, session, console)::run);
    new Thread(editor).start();
    awaitPrompt(0);
  }

  @AfterEach
  void controlDExits() throws Exception {
    press("\u0004");

    assertThat(editor.get(1, TimeUnit.MINUTES)).isZero();
    assertThat(session.lines).endsWith("exit");
    terminal.close();
  }

  private void press(String keys) throws IOException {
    terminal.processInputBytes(keys.getBytes(UTF_8));
  }

  private void awaitScreen(String text) {
    Poll.until(() -> screen.toString(UTF_8).contains(text));
  }

  private void awaitPrompt(int linesRun) {
    awaitScreen(linesRun + "$ ");
    assertThat(terminal.getAttributes().getLocalFlag(Attributes.LocalFlag.ICANON)).isFalse();
  }

  private void enter(String keys, int linesRun) throws IOException {
    press(keys + "\r");
    awaitPrompt(linesRun);
  }

  @Test
  void arrowsEditAndRecallLines() throws IOException {
    enter("echo 'a!b\\n' c", 1);
    enter(UP + LEFT + "x", 2);

    assertThat(session.lines).containsExactly("echo 'a!b\\n' c", "echo 'a!b\\n' xc");
  }

  @Test
  void controlRSearchesTheHistory() throws IOException {
    enter("ssh etcd-1 df -h", 1);
    enter("alerts", 2);
    enter("\u0012df", 3);

    assertThat(session.lines).endsWith("ssh etcd-1 df -h");
  }

  @Test
  void tabCompletesAsFarAsTheCandidatesAgree() throws IOException {
    enter("ssh s\tuptime", 1);
    enter("ssh e\t1", 2);

    assertThat(session.lines).containsExactly("ssh store-0 uptime", "ssh etcd-1");
  }

  @Test
  void tabListsTheCandidatesThatDiffer() throws IOException {
    press("ssh etcd-\t");

    Poll.until(
        () -> screen.toString(UTF_8).replaceAll("\u001b\\[\\d*m", "").contains("etcd-0   etcd-1"));
    enter("\t0", 1);
    assertThat(session.lines).containsExactly("ssh etcd-0");
  }

  @Test
  void controlCDiscardsTheLine() throws IOException {
    press("reboot");
    awaitScreen("reboot");
    screen.reset();
    press("\u0003");
    awaitPrompt(0);
    enter("alerts", 1);

    assertThat(session.lines).containsExactly("alerts");
  }

  @Test
  void controlCEndsTheRunningCommandAndTheRestOfAPaste() throws IOException {
    press("\u001b[200~ping\rreboot\u001b[201~\r");
    awaitScreen("first reply ]0;title");
    press("\u0003");
    awaitPrompt(1);

    assertThat(session.lines).containsExactly("ping");
  }

  @Test
  void incompleteAndPastedCommandsSpanLines() throws IOException {
    enter("alerts |\rgrep up", 1);
    enter("\u001b[200~SELECT 1\rFROM events;\rdate\u001b[201~", 3);

    assertThat(session.lines)
        .containsExactly("alerts |\ngrep up", "SELECT 1\nFROM events;", "date");
  }

  @Test
  void aPageKeepsTheLineBeingTyped() throws IOException {
    press("etcdctl mem");
    awaitScreen("etcdctl mem");
    session.notices.add(new Notice(65_000_000_000L, Notice.Kind.PAGE, "MemberDown"));
    awaitScreen("\u0007");

    assertThat(screen.toString(UTF_8))
        .containsSubsequence("[1:05] PAGE MemberDown", "$ etcdctl mem");
    enter("ber list", 1);
    assertThat(session.lines).containsExactly("etcdctl member list");
  }
}
