package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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

  private final Map<String, String> environment = new TreeMap<>();
  private Path programs = Path.of("");
  private String systemPath = System.getenv().getOrDefault("PATH", "");

  @BeforeEach
  void checkOut() throws IOException {
    programs = Files.createDirectories(checkout.resolve("jdk/bin"));
    Files.copy(Path.of("../skew"), checkout.resolve("skew"));
    Path libexec = Files.createDirectories(checkout.resolve("simulator/src/dist/libexec"));
    for (String script : List.of("launch.sh", "background.sh", "class-archive.sh")) {
      Files.copy(Path.of("src/dist/libexec", script), libexec.resolve(script));
    }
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
        echo "$@" "manual=$SKEW_MANUAL" >asked
        mkdir -p simulator/target/lib && cd simulator/target
        case $* in *visualizer*) mkdir -p resources/web && : >resources/web/index.html ;; esac
        : >skew-simulator-1.jar
        """);
  }

  @AfterEach
  void finishBackgroundWork() throws IOException {
    write("go", "");
    awaitBackgroundWork();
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
  void theServerStartsWhileTheManualIsBuilt() throws Exception {
    program("java", "echo \"$@\"");
    program("node", "[ $1 = -e ] || { %s; mkdir \"$3/site\"; }".formatted(untilGo()));
    Path manual = checkout.toRealPath().resolve(".skew/manual");

    assertThat(start("", "serve")).contains("-Dskew.manual=" + manual);

    assertThat(checkout.resolve("asked")).content().contains("manual=later");
    assertThat(manual.resolve("site")).doesNotExist();
    finishBackgroundWork();
    assertThat(manual.resolve("site")).exists();
    assertThat(manual.resolve("failed")).doesNotExist();
  }

  @Test
  void aChangeOfTheManualDelaysNoCommand() throws Exception {
    start("", "serve");

    edit("docs/install.md");

    assertThat(start("", "run")).doesNotContain("building");
    assertThat(start("", "serve")).doesNotContain("building");
  }

  @Test
  void aFailedManualIsMarkedUntilTheNextStart() throws Exception {
    program("node", "[ $1 = -e ] || { echo broken; exit 1; }");
    start("", "serve");
    awaitBackgroundWork();
    assertThat(checkout.resolve(".skew/manual/failed")).exists();
    assertThat(checkout.resolve(".skew/manual/build.log")).hasContent("broken");

    program("node", "exit 0");
    start("", "serve");
    awaitBackgroundWork();

    assertThat(checkout.resolve(".skew/manual/failed")).doesNotExist();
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
    assertThat(start("", "tune rules.yml --system shop")).contains("-XX:-C1ProfileCalls");
    assertThat(start("", "tune --system shop --exhaustive")).doesNotContain("-XX:-C1ProfileCalls");
    assertThat(start("", "tune rules.yml --scenario shop")).doesNotContain("-XX:-C1ProfileCalls");
  }

  @ParameterizedTest
  @CsvSource({
    "check, true",
    "audit ., true",
    "init, true",
    "tune, false",
    "run --seeds 1..9, false",
    "serve, false"
  })
  void onlyShortCommandsGoWithoutTheOptimizingCompiler(String command, boolean isShort)
      throws Exception {
    program("java", "echo \"$@\"");

    assertThat(start("", command).contains("-XX:TieredStopAtLevel=1")).isEqualTo(isShort);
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
        "serve --help-all",
        "people add -h",
        "generate-completion"
      })
  void aQuestionAboutTheProgramCreatesNoStartupCache(String command) throws Exception {
    buildWithArchiver(untilGo());

    assertThat(start("", command)).contains("-jar").doesNotContain(".jsa");
    assertThat(startupCaches()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "run check -v", "--debug tune audit", "query -- -http_requests"})
  void anotherCommandCreatesTheStartupCacheForAll(String command) throws Exception {
    buildWithArchiver("true");

    start("", command);
    awaitBackgroundWork();

    assertThat(startupCaches()).singleElement().asString().endsWith(".jsa");
    assertThat(start("", "list")).contains(startupCaches());
  }

  /** A start returns only when the launcher's output is closed, here also as descriptor 3. */
  @Test
  void commandsShareOneStartupCacheWithoutWaitingForIt() throws Exception {
    buildWithArchiver(untilGo());

    for (int i = 0; i < 3; i++) {
      assertThat(start("", "run 3>&1")).hasLineCount(1).contains("-jar").doesNotContain(".jsa");
    }

    finishBackgroundWork();
    assertThat(checkout.resolve("warm-ups")).hasContent("19");
    assertThat(startupCaches()).singleElement().asString().endsWith(".jsa");
  }

  @Test
  void aCommandCanBeAskedToWaitForTheStartupCache() throws Exception {
    buildWithArchiver("true");
    environment.put("SKEW_CACHE_WAIT", "yes");

    assertThat(start("", "list")).contains("creating a startup cache", ".jsa");
  }

  @Test
  void aFailedStartupCacheIsNotTriedAgain() throws Exception {
    buildWithArchiver("false");

    for (int i = 0; i < 2; i++) {
      start("", "run");
      awaitBackgroundWork();
    }

    assertThat(checkout.resolve("warm-ups")).content().hasLineCount(1);
    assertThat(startupCaches()).singleElement().asString().endsWith(".failed");
  }

  @Test
  void anInterruptedStartupCacheLeavesNoFile() throws Exception {
    buildWithArchiver("kill $PPID");

    start("", "run");
    awaitBackgroundWork();

    assertThat(checkout.resolve("warm-ups")).exists();
    assertThat(startupCaches()).isEmpty();
  }

  @Test
  void whatAKilledProcessLeftIsReplaced() throws Exception {
    buildWithArchiver("true");
    start("", "run");
    awaitBackgroundWork();
    Path archive = checkout.resolve(".skew").resolve(startupCaches().get(0));
    String prefix = archive.toString().replaceFirst("-\\d+\\.jsa$", "");
    Process ended = new ProcessBuilder("true").start();
    assertThat(ended.waitFor()).isZero();
    Files.move(archive, Files.createDirectory(Path.of(prefix + "-1.tmp")).resolve("archive"));
    Files.createSymbolicLink(Path.of(prefix + ".lock"), Path.of(Long.toString(ended.pid())));

    start("", "run");
    awaitBackgroundWork();

    assertThat(startupCaches()).containsExactly(archive.toFile().getName());
  }

  /** Builds with a JVM that writes the files of a startup cache, and then runs a command. */
  private void buildWithArchiver(String afterDump) throws IOException, InterruptedException {
    program(
        "java",
        """
        case $1 in
          -XX:DumpLoadedClassList=*) : >"${1#*=}" && nice >>'%s' ;;
          -Xshare:dump) : >"${3#*=}" && %s ;;
          *) echo "$@" ;;
        esac
        """
            .formatted(checkout.resolve("warm-ups"), afterDump));
    start("", "serve");
    awaitBackgroundWork();
  }

  /** A command that lasts until the test lets it end. */
  private String untilGo() {
    return "until [ -e '%s' ] || [ ! -d '%s' ]; do sleep 0.1; done"
        .formatted(checkout.resolve("go"), checkout);
  }

  private void awaitBackgroundWork() {
    Poll.until(
        () ->
            Stream.concat(namesIn(".skew"), namesIn(".skew/manual"))
                .noneMatch(name -> name.endsWith(".lock")));
  }

  private List<String> startupCaches() {
    return namesIn(".skew").filter(name -> name.startsWith("classes-")).toList();
  }

  private Stream<String> namesIn(String directory) {
    return Stream.ofNullable(checkout.resolve(directory).toFile().list()).flatMap(Stream::of);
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
    builder.environment().remove("SKEW_CACHE_WAIT");
    builder.environment().putAll(environment);
    builder.environment().put("SKEW_CLASSPATH", classPath);
    builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
    builder.environment().put("PATH", programs + ":" + systemPath);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return output;
  }
}
