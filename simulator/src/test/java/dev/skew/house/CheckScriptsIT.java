package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.house.ScriptedCheckout.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts in {@code .ci} ask Maven for the right work, and report its failure. */
class CheckScriptsIT {

  private static final String AUDIT = "simulator/jobs/audit/src/main/java/a/Finding.java";

  private ScriptedCheckout checkout;

  @BeforeEach
  void createACheckout(@TempDir Path directory) throws IOException, InterruptedException {
    checkout = new ScriptedCheckout(directory);
    checkout.write(
        "pom.xml",
        """
        <module>simulator/kernel</module>
        <module>simulator/jobs/audit</module>
        <module>simulator/cli</module>
        <module>simulator</module>
        <module>lint.pom.xml</module>
        """);
    addModule("simulator/kernel", "kernel", "none");
    addModule("simulator/jobs/audit", "audit", "kernel");
    addModule("simulator/cli", "cli", "audit");
    addModule("simulator", "simulator", "cli");
    checkout.write(AUDIT, "class Finding {}");
    addTest("simulator/kernel", "ClockTest", "");
    addTest("simulator/jobs/audit", "FindingTest", "");
    addTest("simulator/jobs/audit", "WiringIT", "");
    addTest("simulator/cli", "AuditCommandIT", "");
    addTest("simulator/cli", "PrinterTest", "import a.Finding;");
    addTest("simulator/cli", "GuideIT", "Checkout.path(\"docs/guide.md\")");
    addTest("simulator", "house/TidyIT", "");
    checkout.write(".ci/soak/one.txt", "");
    checkout.write(".ci/soak/two.txt", "");
    checkout.commit();
  }

  @Test
  void withoutAStageEverythingIsInstalledAndChecked() throws Exception {
    Result result = checkout.run(".ci/run -Psoak -Dpart=one");

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).contains("=== the tree", "=== ShellCheck");
    assertThat(result.calls())
        .containsExactly(
            "install -Psoak -Dpart=one",
            "mvnw -B -ntp test -Psoak -Dpart=one",
            "mvnw -B -ntp verify -Pafter-test -Psoak -Dpart=one",
            "mvn -B -q verify -Pafter-test -DskipTests -DskipLint -Dexec.skip -Dassembly.skipAssembly");
  }

  @ParameterizedTest
  @CsvSource({
    "install, install",
    "module-tests -T1, mvnw -B -ntp test -T1",
    "lint, mvnw -B -ntp verify -DskipModuleTests -DskipITs -Dassembly.skipAssembly",
    "integration-tests, mvnw -B -ntp verify -DskipModuleTests -DskipLint"
  })
  void aStageRunsAlone(String arguments, String call) throws Exception {
    Result result = checkout.run(".ci/run " + arguments);

    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.calls()).containsExactly(call);
  }

  @ParameterizedTest
  @CsvSource({
    "mvnw, .ci/run",
    "mvnw, .ci/run lint",
    "mvnw, .ci/run integration-tests",
    "bin/mvn, .ci/run",
    "bin/shellcheck, .ci/run",
    "mvnw, .ci/affected HEAD",
    "bin/shellcheck, .ci/affected HEAD"
  })
  void aFailureOfAnyProgramFailsTheCheck(String program, String command) throws Exception {
    checkout.program(program, "exit 1");
    checkout.commit();
    checkout.write(AUDIT, "changed");

    Result result = checkout.run(command);

    assertThat(result.exitCode()).isNotZero();
    assertThat(result.calls()).last().asString().startsWith(program.replace("bin/", "") + " ");
  }

  @Test
  void aReminderStopsTheRunBeforeTheInstallation() throws Exception {
    checkout.write(AUDIT, "// TO" + "DO");

    Result result = checkout.run(".ci/run");

    assertThat(result.exitCode()).isOne();
    assertThat(result.calls()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    ".ci/run tests",
    ".ci/affected no-such-branch",
    ".ci/update ClockTest",
    ".ci/plan-soak three",
    ".ci/plan-soak one 12345678901"
  })
  void aWrongArgumentIsRefused(String command) throws Exception {
    Result result = checkout.run(command);

    assertThat(result.exitCode()).as(result.output()).isEqualTo(2);
    assertThat(result.calls()).isEmpty();
  }

  @Test
  void aChangeSelectsItsModuleAndTheTestsThatReferToIt() throws Exception {
    checkout.program("mvnw", "find . -path '*/target/affected' >>calls");
    checkout.commit();
    checkout.write(AUDIT, "changed");

    Result result = checkout.run(".ci/affected HEAD");

    assertThat(result.calls()).hasSize(2).endsWith("./simulator/jobs/audit/target/affected");
    assertThat(result.calls().get(0))
        .contains(" -pl simulator,simulator/jobs/audit -Daffected -DskipLint=false ")
        .endsWith(" -Dtest=FindingTest,PrinterTest -Dit.test=AuditCommandIT,TidyIT,WiringIT");
    assertThat(result.output()).contains("depend on the change: simulator simulator/cli\n");
  }

  @Test
  void committedAndUntrackedFilesAreBothChanges() throws Exception {
    checkout.write(AUDIT, "changed");
    checkout.commit();
    addTest("simulator/kernel", "NewTest", "");

    assertThat(checkout.run(".ci/affected --list HEAD~1").output())
        .contains("modules: simulator/jobs/audit simulator/kernel\n", " NewTest ");
  }

  @Test
  void dependentsAreCheckedOnRequest() throws Exception {
    checkout.write(AUDIT, "changed");

    assertThat(checkout.run(".ci/affected --dependents --list HEAD").output())
        .contains("modules: simulator simulator/cli simulator/jobs/audit\n", "GuideIT")
        .doesNotContain("ClockTest");
  }

  @Test
  void aPageSelectsOnlyTheTestsThatReadIt() throws Exception {
    checkout.write("docs/guide.md", "new");

    assertThat(checkout.run(".ci/affected HEAD").calls())
        .singleElement()
        .asString()
        .contains(" -pl simulator -Daffected ")
        .endsWith(" -Dtest=None -Dit.test=GuideIT,TidyIT");
  }

  @Test
  void buildSettingsAffectEverything() throws Exception {
    checkout.write(".mvn/maven.config", "-T1");

    assertThat(checkout.run(".ci/affected HEAD").calls())
        .startsWith("mvnw -B -ntp test", "mvnw -B -ntp verify -Pafter-test");
  }

  @Test
  void anUpdateRunsTheTestsThatExpectTextDirectlyOrThroughAFixture() throws Exception {
    // Concatenated so that the real update does not select this class.
    String call = "ExpectedText" + ".assertFile(page, text);";
    addTest("simulator/cli", "HelpTest", call);
    addTest("simulator/cli", "Listing", call);
    addTest("simulator/cli", "SeriesIT", "Listing.check();");

    assertThat(checkout.run(".ci/update").calls())
        .singleElement()
        .asString()
        .contains(" -Dupdate=true ")
        .endsWith(" -Dtest=HelpTest -Dit.test=SeriesIT");
  }

  @Test
  void aSoakRunHasAllPartsAndANewSeedUnlessItIsRepeated() throws Exception {
    assertThat(checkout.run(".ci/plan-soak '' ''").output())
        .matches("parts=\\[\"one\",\"two\"]\nseed=\\d+\n")
        .isNotEqualTo(checkout.run(".ci/plan-soak").output());
    assertThat(checkout.run(".ci/plan-soak two 7").output()).isEqualTo("parts=[\"two\"]\nseed=7\n");
  }

  private void addModule(String directory, String name, String dependency) throws IOException {
    checkout.write(
        directory + "/pom.xml",
        "  <artifactId>%s</artifactId>\n      <artifactId>%s</artifactId>\n"
            .formatted(name, dependency));
  }

  private void addTest(String module, String name, String text) throws IOException {
    checkout.write(module + "/src/test/java/" + name + ".java", "// A test.\n" + text + "\n");
  }
}
