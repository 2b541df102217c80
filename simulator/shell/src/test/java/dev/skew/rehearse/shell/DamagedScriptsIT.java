package dev.skew.rehearse.shell;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mistyped scripts never make the shell throw. */
class DamagedScriptsIT {

  private static final Path CORPUS = Checkout.testResource("shell/bash-corpus.txt");
  private static final String TYPOS = "'\"`$(){}[]<>|&;\\#!*?-=:%/@ \n019x";

  @Test
  @Tag("soak")
  void noTypoCrashesTheShell() throws IOException {
    List<String> lines =
        Files.readAllLines(CORPUS).stream().filter(line -> !line.startsWith("#")).toList();
    RandomSource random = new Seed(1).random();
    SoftAssertions all = new SoftAssertions();

    for (String line : lines) {
      try (SingleUserShell session = Shells.open()) {
        for (int i = 0; i < 20; i++) {
          String script = damaged(line.replace('⏎', '\n'), random);
          all.assertThatCode(
                  () -> {
                    session.shell().complete(script, random.nextInt(script.length() + 1));
                    if (!Shell.isUnfinished(script)) {
                      session.type("(" + script + "\n)");
                    }
                  })
              .as(script)
              .doesNotThrowAnyException();
        }
      }
    }

    all.assertAll();
  }

  private static String damaged(String script, RandomSource random) {
    StringBuilder text = new StringBuilder(script);
    for (int i = random.nextInt(2); i >= 0; i--) {
      int at = random.nextInt(text.length());
      int typo = random.nextInt(TYPOS.length());
      text.replace(at, at + random.nextInt(2), TYPOS.substring(typo, typo + random.nextInt(2)));
    }
    return text.toString();
  }
}
