package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's first start in a fresh checkout, with stubs for the JDK and Maven. */
@DisabledOnOs(OS.WINDOWS)
class LauncherIT {

  @TempDir private Path checkout = Path.of("");

  private Path programs = Path.of("");
  private String systemPath = System.getenv().getOrDefault("PATH", "");

  @BeforeEach
  void checkOut() throws IOException {
    programs = Files.createDirectories(checkout.resolve("jdk/bin"));
    Files.copy(Path.of("../skew"), checkout.resolve("skew"));
    Path libexec = Files.createDirectories(checkout.resolve("simulator/src/dist/libexec"));
    Files.copy(Path.of("src/dist/libexec/launch.sh"), libexec.resolve("launch.sh"));
    Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
    program("java", "echo started");
    program("javac", "exit 0");
    String pom = Files.readString(Path.of("pom.xml"));
    write("simulator/pom.xml", pom.replaceFirst("<version>[^<]*", "<version>1"));
    Files.createDirectory(checkout.resolve("visualizer"));
    program("node", "exit 0");
    program(
        "mvn",
        """
        echo "$@" >asked
        mkdir -p simulator/target/lib && cd simulator/target
        case $* in *visualizer*) mkdir -p resources/web && : >resources/web/index.html ;; esac
        : >skew-simulator-1.jar
        """);
  }

  @Test
  void firstStartBuildsTheProgramWithoutTheWebUi() throws Exception {
    assertThat(start()).contains("building (the first build").endsWith("started\n");

    assertThat(checkout.resolve("asked")).content().contains("package", "-Dexec.skip");
  }

  @Test
  void theWrapperBuildsIfMavenIsNotInstalled() throws Exception {
    Files.move(programs.resolve("mvn"), checkout.resolve("mvnw"));
    // Maven can be in the same directory as the tools that the launcher needs.
    for (String tool :
        List.of("cat", "dirname", "find", "ln", "mkdir", "mv", "rm", "sed", "touch", "uname")) {
      program(tool, "PATH='%s'; exec %s \"$@\"".formatted(systemPath, tool));
    }
    systemPath = programs.toString();

    assertThat(start()).doesNotContain("not found").endsWith("started\n");
    assertThat(checkout.resolve("asked")).content().contains("package");
  }

  @Test
  void theServerBuildsTheWebUiOnce() throws Exception {
    start();

    assertThat(start("", "serve")).contains("building what has changed");
    assertThat(checkout.resolve("asked"))
        .content()
        .contains("visualizer")
        .doesNotContain("-Dexec.skip");
    assertThat(start("", "serve")).doesNotContain("building");
  }

  @Test
  void aChangeOfTheWebUiConcernsOnlyTheServer() throws Exception {
    start("", "serve");

    edit("visualizer/src/main.ts");

    assertThat(start("", "run")).doesNotContain("building");
    assertThat(start("", "serve")).contains("building");
  }

  @Test
  void aChangeOfTheManualConcernsOnlyTheServer() throws Exception {
    start("", "serve");
    Path site = Files.createDirectory(checkout.resolve("simulator/target/resources/manual"));

    edit("docs/install.md");

    assertThat(start("", "run")).doesNotContain("building");
    assertThat(start("", "serve")).contains("building");
    assertThat(site).exists();
  }

  @Test
  void aFailedWebUiIsBuiltAgainOnlyAfterAChangeOrOnRequest() throws Exception {
    program("mvn", "mkdir -p simulator/target/lib && : >simulator/target/skew-simulator-1.jar");
    assertThat(start("", "serve")).contains("plus the web UI", "could not be built");

    assertThat(start("", "serve")).contains("could not be built").doesNotContain("building");

    Files.delete(checkout.resolve(".skew/web-failed"));
    assertThat(start("", "serve")).contains("building");
    edit("visualizer/src/main.ts");
    assertThat(start("", "serve")).contains("building");
  }

  @Test
  void webUiIsSkippedIfNodeIsTooOld() throws Exception {
    program("node", "exit 1");

    assertThat(start("", "serve"))
        .contains("no Node.js 20 or later on PATH: serving without the web UI");

    assertThat(checkout.resolve("asked")).content().contains("-Dexec.skip");
  }

  @ParameterizedTest
  @CsvSource({
    "scenarios/course/a.yaml, true",
    "scenarios/dashboards/a.json, true",
    "scenarios/rules/a.yml, true",
    "docs/operations/a.md, true",
    "simulator/engine/pom.xml, true",
    "simulator/systems/postgres/src/main/java/A.java, true",
    "simulator/systems/postgres/src/test/java/ATest.java, false",
    "scenarios/a.yaml, false"
  })
  void onlyAFileThatTheProgramContainsCausesABuild(String file, boolean builds) throws Exception {
    start();

    edit(file);

    assertThat(start().contains("building")).isEqualTo(builds);
  }

  @Test
  void theCopyOfADeletedResourceIsRemoved() throws Exception {
    write("simulator/engine/src/main/resources/kept.txt", "");
    Path kept = write("simulator/engine/target/classes/kept.txt", "");
    Path deleted = write("simulator/engine/target/classes/deleted.txt", "");

    start();

    assertThat(kept).exists();
    assertThat(deleted).doesNotExist();
  }

  @Test
  void aModuleThatAFailedBuildDidNotReachIsCompiledAgain() throws Exception {
    for (String module : List.of("world", "observe")) {
      write("simulator/" + module + "/pom.xml", Files.readString(Path.of(module, "pom.xml")));
    }
    Path upstream = write("simulator/world/target/classes/A.class", "");
    Path downstream = write("simulator/observe/target/classes/B.class", "");
    edit("simulator/world/target/skew-world-1.jar");

    start();

    assertThat(upstream).exists();
    assertThat(downstream).doesNotExist();
  }

  @Test
  void aJarOfAnotherVersionIsNeverStarted() throws Exception {
    program("java", "echo \"$@\"");
    write("simulator/target/lib/skew-kernel-2.jar", "");
    edit("simulator/target/skew-simulator-2.jar");

    assertThat(start()).contains("building").endsWith("skew-simulator-1.jar --version\n");
  }

  @Test
  void secondStartBuildsNothing() throws Exception {
    start();
    Files.delete(checkout.resolve("asked"));

    assertThat(start()).endsWith("started\n");

    assertThat(checkout.resolve("asked")).doesNotExist();
  }

  @Test
  void extensionsFollowTheProgramOnTheClassPath() throws Exception {
    program("java", "echo \"$@\"");
    Files.createFile(checkout.resolve("my lock.jar"));

    assertThat(start("my lock.jar:jdk/*"))
        .endsWith("skew-simulator-1.jar:my lock.jar:jdk/* dev.skew.serve.cli.Main --version\n");
  }

  @Test
  void onlyTheServerUsesACollectorWithShortPauses() throws Exception {
    program("java", "echo \"$@\"");

    assertThat(start("", "serve")).contains("-XX:+UseG1GC").doesNotContain("ParallelGC", "-Xmn");
    assertThat(start("", "run")).contains("-XX:+UseParallelGC").doesNotContain("G1GC");
  }

  @Test
  void onlyLongTuningsCollectProfiles() throws Exception {
    program("java", "echo \"$@\"");

    assertThat(start("", "tune rules.yml")).contains("-XX:-C1ProfileCalls");
    assertThat(start("", "tune rules.yml --system shop")).doesNotContain("-XX:-C1ProfileCalls");
  }

  @Test
  void aMissingExtensionIsNamed() throws Exception {
    assertThat(start("jdk:nope.jar")).endsWith("no such file or directory: nope.jar\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--debug",
        "-h",
        "--help",
        "-V",
        "--version",
        "help run",
        "run shop -vh",
        "serve --help",
        "people add -h",
        "generate-completion",
        "check",
        "--debug audit rules.yml"
      })
  void aQuickCommandCreatesNoStartupCache(String command) throws Exception {
    buildWithArchiver("true");

    assertThat(start("", command)).contains("-jar").doesNotContain("startup cache", ".jsa");
    assertThat(startupCaches()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "run check -v", "--debug tune audit", "query -- -http_requests"})
  void anotherCommandCreatesTheStartupCacheForAll(String command) throws Exception {
    buildWithArchiver("true");

    assertThat(start("", command)).contains("creating a startup cache", ".jsa");

    assertThat(startupCaches()).singleElement().asString().endsWith(".jsa");
    assertThat(start("", "check")).contains(startupCaches()).doesNotContain("startup cache");
  }

  @Test
  void anInterruptedStartupCacheLeavesNoFile() throws Exception {
    buildWithArchiver("kill $PPID");

    assertThat(start("", "run")).contains("creating a startup cache").doesNotContain("-jar");
    assertThat(startupCaches()).isEmpty();
  }

  /** Builds with a JVM that writes the files of a startup cache, and then runs a command. */
  private void buildWithArchiver(String afterDump) throws IOException, InterruptedException {
    program(
        "java",
        """
        case $1 in
          -XX:DumpLoadedClassList=*) : >"${1#*=}" ;;
          -Xshare:dump) : >"${3#*=}" && %s ;;
          *) echo "$@" ;;
        esac
        """
            .formatted(afterDump));
    start("", "serve");
  }

  private List<String> startupCaches() throws IOException {
    try (Stream<Path> files = Files.list(checkout.resolve(".skew"))) {
      return files
          .map(each -> each.toFile().getName())
          .filter(name -> name.startsWith("classes-"))
          .toList();
    }
  }

  /** Writes a file that is newer than any build, however coarse the file system's clock is. */
  private void edit(String name) throws IOException {
    Files.setLastModifiedTime(write(name, ""), FileTime.from(Instant.now().plusSeconds(3600)));
  }

  private Path write(String name, String text) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String start() throws IOException, InterruptedException {
    return start("");
  }

  private String start(String classPath) throws IOException, InterruptedException {
    return start(classPath, "--version");
  }

  private String start(String classPath, String command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "exec /bin/sh ./skew " + command)
            .directory(checkout.toFile())
            .redirectErrorStream(true);
    builder.environment().remove("SKEW_CACHE");
    builder.environment().put("SKEW_CLASSPATH", classPath);
    builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
    builder.environment().put("PATH", programs + ":" + systemPath);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return output;
  }
}
