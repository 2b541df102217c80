package dev.skew.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.skew.house.BannedCalls.ASK;
import static dev.skew.house.BannedCalls.NON_STRICT_MATH;
import static dev.skew.house.BannedCalls.UNSEEDED_RANDOMNESS;
import static dev.skew.house.BannedCalls.WALL_CLOCK;
import static dev.skew.house.BannedCalls.callTo;
import static dev.skew.house.BannedCalls.isMember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Enforces the architecture: a package may use only the packages listed before it. */
@AnalyzeClasses(
    packages = ArchitectureTest.ROOT,
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  static final String ROOT = "dev.skew";

  private static final List<String> ORDER =
      List.of(
          "kernel",
          "kernel.pekko",
          "kernel.text",
          "world.plugin",
          "world.meter",
          "world.topology",
          "world.clock",
          "world.network",
          "world.kv",
          "world.version",
          "world.raft",
          "world.quorum",
          "world.replica",
          "world.application",
          "world.service",
          "world.node",
          "world.workload",
          "world.fault",
          "world.fault.spi",
          "world.fault.grammar",
          "world.fault.nemesis",
          "world.host",
          "world.check",
          "observe.log",
          "observe.telemetry",
          "observe.exporter",
          "observe.binding",
          "observe.promql",
          "observe.relabel",
          "observe.exposition",
          "observe.template",
          "observe.alert",
          "observe.history",
          "observe.pager",
          "observe.table",
          "observe.lint",
          "observe.ruletest",
          "observe.sql",
          "observe.dashboard",
          "rehearse.catalog",
          "rehearse.scenario",
          "rehearse.compose",
          "rehearse.meter",
          "rehearse.cluster",
          "rehearse.simulation",
          "rehearse.placement",
          "rehearse.timeline",
          "rehearse.monitor",
          "rehearse.adopt",
          "rehearse.measure",
          "rehearse.run",
          "rehearse.recording",
          "rehearse.scene",
          "rehearse.whatif",
          "rehearse.handbook",
          "rehearse.runbook",
          "rehearse.shell.syntax",
          "rehearse.shell",
          "rehearse.shell.interpreter",
          "rehearse.shell.session",
          "rehearse.shell.text",
          "rehearse.shell.text.awk",
          "rehearse.shell.text.jq",
          "rehearse.shell.text.sed",
          "rehearse.shell.monitoring",
          "rehearse.shell.kubectl",
          "rehearse.drill",
          "rehearse.review",
          "rehearse.course",
          "rehearse.incident",
          "rehearse.incident.sheet",
          "rehearse.incident.read",
          "rehearse.incident.impact",
          "rehearse.incident.metrics",
          "rehearse.incident.fit",
          "rehearse.incident.draft",
          "rehearse.incident.replay",
          "rehearse.ledger",
          "rehearse.backtest",
          "rehearse.tune.rule",
          "rehearse.tune",
          "rehearse.tune.trial",
          "rehearse.tune.verdict",
          "rehearse.tune.advice",
          "rehearse.tune.report",
          "rehearse.init",
          "rehearse.init.read",
          "rehearse.init.metrics",
          "rehearse.init.draft",
          "rehearse.search",
          "rehearse.generate",
          "rehearse.maturity",
          "rehearse.system",
          "system.host.exporter",
          "system.host.tools",
          "system.host",
          "system.client",
          "system.etcd.server",
          "system.etcd.etcdctl",
          "system.etcd.fidelity",
          "system.etcd.incident",
          "system.etcd",
          "system.store.incident",
          "system.store",
          "system.mysql.server",
          "system.mysql.status",
          "system.mysql.cluster",
          "system.mysql.fault",
          "system.mysql.client",
          "system.mysql.incident",
          "system.mysql",
          "system.postgres.engine",
          "system.postgres.pooler",
          "system.postgres.patroni",
          "system.postgres.server",
          "system.postgres.cluster",
          "system.postgres.fault",
          "system.postgres.incident",
          "system.postgres.psql",
          "system.postgres.metrics",
          "system.postgres.tools",
          "system.postgres",
          "system.service.incident",
          "system.service",
          "system.kubernetes.api",
          "system.kubernetes.control",
          "system.kubernetes.node",
          "system.kubernetes.cluster",
          "system.kubernetes.fault",
          "system.kubernetes.metrics",
          "system.kubernetes.kubectl",
          "system.kubernetes.init",
          "system.kubernetes",
          "serve.result",
          "serve.report",
          "serve.training",
          "serve.agent",
          "serve.history",
          "serve.journal",
          "serve.prometheus",
          "serve.sandbox",
          "serve.team",
          "serve.people",
          "serve.cluster",
          "serve.job",
          "serve.incident",
          "serve.http.routing",
          "serve.http.alertmanager",
          "serve.http.content",
          "serve.http.scenario",
          "serve.http.telemetry",
          "serve.http.sandbox",
          "serve.http.job",
          "serve.http.people",
          "serve.http",
          "serve.cli.console",
          "serve.cli.terminal",
          "serve.cli.input",
          "serve.cli.server",
          "serve.cli.scenario",
          "serve.cli.run",
          "serve.cli.query",
          "serve.cli.alert",
          "serve.cli.drill",
          "serve.cli.assess",
          "serve.cli");

  /** The comparison with real etcd clusters, which {@code skew fidelity} calls. */
  private static final String FIDELITY = ROOT + ".system.etcd.fidelity";

  /**
   * The classes that manage the SQL child processes. They see only copies of tables, and only
   * {@code EngineProcess} reads the clock, for query deadlines.
   */
  private static final String SQL_PROCESSES = ROOT + "\\.observe\\.sql\\.Engine(Main|Pool|Process)";

  @ArchTest static final ArchTests LIBRARIES = ArchTests.in(LibraryRules.class);

  /** The class that seeds the random generator used by Pekko. */
  private static final String PEKKO_RANDOM_SEEDER = ROOT + ".kernel.pekko.ThreadRandom";

  /** The packages without I/O or threads. */
  private static final String[] PURE =
      packages(
          "kernel",
          "world.meter",
          "world.topology",
          "world.clock",
          "world.network",
          "world.kv",
          "world.raft",
          "world.quorum",
          "world.replica",
          "world.application",
          "world.service",
          "world.fault..",
          "world.check",
          "observe.promql");

  /** The pure protocol of each system, by system package. */
  private static final Map<String, String> PROTOCOLS =
      Map.of(
          "etcd",
          "world.raft",
          "store",
          "world.quorum",
          "mysql",
          "world.replica",
          "service",
          "world.service");

  /** The shared classes that may use a protocol. */
  private static final List<String> SHARED_PROTOCOL_USERS =
      List.of(
          // The Java API exposes its merge policy.
          "rehearse.scenario.StoreSettings",
          // A session's position is a GTID set.
          "world.workload.Session",
          // Tables hash values as the store does, so that they can be joined with its conflicts.
          "observe.table.WrittenValue",
          // The cost ledger prices the store's conflicts.
          "rehearse.ledger.ConflictCounter");

  @ArchTest
  static void packagesUseOnlyEarlierPackages(JavaClasses classes) {
    Map<String, Integer> ranks = new HashMap<>();
    ORDER.forEach(name -> ranks.put(ROOT + "." + name, ranks.size()));
    ToIntFunction<JavaClass> rank = type -> ranks.getOrDefault(type.getPackageName(), -1);

    assertThat(
            classes.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(
                    use ->
                        rank.applyAsInt(use.getTargetClass())
                            > rank.applyAsInt(use.getOriginClass()))
                .map(Dependency::getDescription))
        .as("uses of later packages")
        .isEmpty();
  }

  @ArchTest
  static void everyPackageIsListedInTheOrder(JavaClasses classes) {
    Set<String> found = new TreeSet<>();
    classes.forEach(type -> found.add(type.getPackageName().substring(ROOT.length() + 1)));

    assertThat(ORDER).containsAll(found);
  }

  @ArchTest
  static void noSystemUsesAnother(JavaClasses classes) {
    slices().matching(ROOT + ".system.(*)..").should().notDependOnEachOther().check(classes);
  }

  @ArchTest
  static void sharedCodeUsesNoSystem(JavaClasses classes) {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".system..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(ROOT + ".system..").and(not(resideInAPackage(FIDELITY))))
        .check(classes);
    noClasses()
        .that()
        .resideOutsideOfPackages(FIDELITY, ROOT + ".serve.cli..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(FIDELITY)
        .check(classes);
  }

  @ArchTest
  static void onlyItsSystemUsesAProtocol(JavaClasses classes) {
    PROTOCOLS.forEach(
        (system, protocol) ->
            noClasses()
                .that()
                .resideOutsideOfPackages(packages("system." + system + "..", protocol))
                .and(
                    describe(
                        "are not listed",
                        type ->
                            SHARED_PROTOCOL_USERS.stream()
                                .noneMatch(name -> type.getName().startsWith(ROOT + "." + name))))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + "." + protocol)
                .check(classes));
  }

  @ArchTest
  static void onlyItsOwnCodeNamesASystem(JavaClasses classes) throws IOException {
    Set<String> uses = SystemNames.uses(classes, PROTOCOLS);
    Set<String> exceptions = SystemNames.exceptions();

    assertSoftly(
        softly -> {
          softly
              .assertThat(uses)
              .as("system names in strings and enum constants; move them to the system")
              .filteredOn(use -> !exceptions.contains(use))
              .isEmpty();
          softly
              .assertThat(exceptions)
              .as("exceptions that are no longer needed; delete them from system-names.txt")
              .filteredOn(exception -> !uses.contains(exception))
              .isEmpty();
        });
  }

  /** These fail for systems from other jars. They remain for the Java API. */
  @ArchTest
  static void nothingAssumesThatAllSystemsAreBuiltIn(JavaClasses classes) {
    noClasses()
        .that()
        .doNotBelongToAnyOf(Scenario.class)
        .should()
        .accessTargetWhere(
            callTo(
                "the built-in value of a role, target or measure",
                target ->
                    isMember(target, Topology.Node.class, "role")
                        || isMember(target, Workload.class, "target")
                        || isMember(target, Scenario.class, "targetOf")
                        || isMember(target, Expectation.Probe.OfMeasure.class, "measure")))
        .check(classes);
  }

  @ArchTest
  static void everyPackageIsNullMarked(JavaClasses classes) {
    Set<JavaPackage> found = new TreeSet<>(java.util.Comparator.comparing(JavaPackage::getName));
    classes.forEach(type -> found.add(type.getPackage()));

    assertThat(found)
        .allSatisfy(
            each -> assertThat(each.isAnnotatedWith(NullMarked.class)).as(each.getName()).isTrue());
  }

  @ArchTest
  static void purePackagesTouchNoFilesSocketsOrThreads(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAnyPackage(PURE)
        // It reads a constant table from the jar, once, when the class is loaded.
        .and()
        .doNotHaveFullyQualifiedName("dev.skew.kernel.ReasonTemplates")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.io..", "java.net..", "java.nio..", "java.util.concurrent..", "scala..")
                .or(
                    describe(
                        "threads",
                        type ->
                            type.isEquivalentTo(Thread.class)
                                || type.isEquivalentTo(ThreadLocal.class))))
        .check(classes);
  }

  @ArchTest
  static void simulatedCodeUsesNoThreadsOrFutures(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAnyPackage(packages("world..", "observe..", "system.."))
        .and()
        .doNotHaveFullyQualifiedName(
            FIDELITY + ".FidelityStudy") // runs whole simulations in parallel
        .and()
        .haveNameNotMatching(SQL_PROCESSES)
        .should()
        .dependOnClassesThat(
            resideInAPackage("java.util.concurrent..")
                .or(describe("threads", type -> type.isAssignableTo(Thread.class))))
        .orShould()
        .accessTargetWhere(ASK)
        .check(classes);
  }

  @ArchTest
  static void onlyServeReadsTheWallClock(JavaClasses classes) {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".serve..")
        .and()
        .doNotHaveFullyQualifiedName(ROOT + ".observe.sql.EngineProcess")
        .should()
        .accessTargetWhere(WALL_CLOCK)
        .check(classes);
  }

  @ArchTest
  static void onlyServeUsesUnseededRandomness(JavaClasses classes) {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".serve..")
        .and()
        .doNotHaveFullyQualifiedName(PEKKO_RANDOM_SEEDER)
        .should()
        .accessTargetWhere(UNSEEDED_RANDOMNESS)
        .check(classes);
  }

  @ArchTest
  static void simulatedCodeComputesTheSameOnEveryJvm(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAnyPackage(packages("kernel..", "world..", "observe..", "system.."))
        .should()
        .accessTargetWhere(NON_STRICT_MATH)
        .check(classes);
  }

  static String[] packages(String... names) {
    return Stream.of(names).map(name -> ROOT + "." + name).toArray(String[]::new);
  }
}
