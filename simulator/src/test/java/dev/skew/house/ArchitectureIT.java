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

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Enforces the rules of the architecture that the boundaries of modules cannot express. */
@AnalyzeClasses(packages = ArchitectureIT.ROOT, importOptions = ArchitectureIT.MainClasses.class)
class ArchitectureIT {

  static final String ROOT = "dev.skew";

  /** Leaves out the test classes of every module, whether in a directory or in a jar. */
  static final class MainClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("/test-classes/") && !location.contains("-tests.jar");
    }
  }

  /** The comparison with real etcd clusters, which {@code skew fidelity} calls. */
  private static final String FIDELITY = ROOT + ".system.etcd.fidelity";

  /**
   * The classes that manage the SQL child processes. They see only copies of tables, and only
   * {@code EngineProcess} reads the clock, for query deadlines.
   */
  private static final String SQL_PROCESSES = ROOT + "\\.observe\\.sql\\.Engine(Main|Pool|Process)";

  /** The packages that run the threads and futures of real code on the simulation's one thread. */
  private static final String[] STAND_INS_FOR_THREADS =
      packages("system.pekko.process", "system.pekko.standin", "system.pekko.rewrite");

  @ArchTest static final ArchTests LIBRARIES = ArchTests.in(LibraryRules.class);

  @ArchTest static final ArchTests FILES = ArchTests.in(FileRules.class);

  /** The classes outside the server that may read the wall clock. None is part of a simulation. */
  private static final List<String> WALL_CLOCK_USERS =
      List.of(
          // Queries have a deadline.
          "observe.sql.EngineProcess",
          // A real server says when to retry.
          "monitoring.api.PrometheusClient",
          // The queries of an audit to a real server have a time limit.
          "audit.live.ServerQueries",
          // A coverage map can have a time limit.
          "alerts.TimeBudget",
          // It reads the latest metrics of a real server, within a time limit.
          "setup.metrics.MetricsSurvey",
          // It passes the clock of a simulated node to the JDK.
          "system.pekko.standin.TimeCalls",
          // An attempt at a drill has the date on which a person made it.
          "training.progress.Attempt");

  /** The classes outside the server that may use randomness without a seed. */
  private static final List<String> UNSEEDED_RANDOMNESS_USERS =
      List.of(
          // It seeds the random generator that Pekko uses.
          "kernel.pekko.ThreadRandom",
          // They replace the JDK's generators and identity hashes in simulated Pekko nodes.
          "system.pekko.standin.HashCalls",
          "system.pekko.standin.ProcessRandom",
          "system.pekko.standin.ProcessSecureRandom",
          "system.pekko.standin.RandomCalls",
          // Temporary files need unique names.
          "runs.file.OutputFile",
          // Trainees must not be able to predict the seed of an attempt.
          "training.progress.Attempt");

  /** The packages without I/O or threads. */
  private static final String[] PURE =
      packages(
          "kernel",
          "world.meter",
          "world.sampling",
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
          // Tables hash values as the store does, so that they can be joined with its conflicts.
          "observe.table.WrittenValue",
          // The cost ledger prices the store's conflicts.
          "alerts.ledger.ConflictCounter");

  @ArchTest
  static void packagesHaveNoCycles(JavaClasses classes) {
    slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(classes);
  }

  @ArchTest
  static void theWorldDoesNotUseItsCheckers(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".world..")
        .and()
        .resideOutsideOfPackage(ROOT + ".world.check")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(ROOT + ".world.check")
        .check(classes);
  }

  @ArchTest
  static void theServerUsesASystemOnlyForTheFidelityCommand(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".serve..")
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
        .and()
        .resideOutsideOfPackages(STAND_INS_FOR_THREADS)
        .and()
        .resideOutsideOfPackages(LibraryRules.INSIDE_NODES)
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
        .haveNameNotMatching(anyOf(WALL_CLOCK_USERS))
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
        .haveNameNotMatching(anyOf(UNSEEDED_RANDOMNESS_USERS))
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

  /** A pattern for the names of the given classes and of their nested classes. */
  private static String anyOf(List<String> names) {
    return "(" + String.join("|", packages(names.toArray(String[]::new))) + ")(\\$.*)?";
  }

  static String[] packages(String... names) {
    return Stream.of(names).map(name -> ROOT + "." + name).toArray(String[]::new);
  }
}
