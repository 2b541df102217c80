package dev.skew.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static dev.skew.house.ArchitectureIT.ROOT;
import static dev.skew.house.ArchitectureIT.packages;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;

/** The part of {@link ArchitectureIT} that confines libraries to the code that needs them. */
final class LibraryRules {

  /** The packages that define or run actors. */
  private static final String[] PEKKO_PACKAGES =
      packages("kernel.pekko", "world.node", "world.workload", "serve..");

  /** The packages that only simulated Pekko nodes load, with their own copy of Pekko. */
  static final String[] INSIDE_NODES =
      packages("system.pekko.node", "system.pekko.adapter", "system.pekko.builtin");

  /** The packages that only send messages to actors, and so need only {@code ActorRef}. */
  private static final String[] ACTOR_REF_PACKAGES =
      packages("rehearse.simulation", "rehearse.run", "system.etcd.fidelity");

  private LibraryRules() {}

  @ArchTest
  static void onlyActorPackagesUsePekko(JavaClasses classes) {
    noClasses()
        .that()
        .resideOutsideOfPackages(PEKKO_PACKAGES)
        .and()
        .resideOutsideOfPackages(ACTOR_REF_PACKAGES)
        .and()
        .resideOutsideOfPackages(INSIDE_NODES)
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.pekko..")
        .check(classes);
  }

  @ArchTest
  static void messageSendersUseOnlyActorRef(JavaClasses classes) {
    noClasses()
        .that()
        .resideInAnyPackage(ACTOR_REF_PACKAGES)
        .should()
        .dependOnClassesThat(
            resideInAPackage("org.apache.pekko..")
                .and(
                    describe(
                        "not typed references",
                        type -> !type.getName().equals("org.apache.pekko.actor.typed.ActorRef"))))
        .check(classes);
  }

  /** The testkit names the adapter as the bound of a type argument, which loads no class. */
  @ArchTest
  static void skewsOwnClassLoaderLoadsNothingOfANode(JavaClasses classes) {
    String testkit = ROOT + ".clustertest.PekkoCluster";
    noClasses()
        .that()
        .resideOutsideOfPackages(INSIDE_NODES)
        .and()
        .doNotHaveFullyQualifiedName(testkit)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(INSIDE_NODES)
        .check(classes);
    noClasses()
        .that()
        .haveFullyQualifiedName(testkit)
        .should()
        .accessClassesThat()
        .resideInAnyPackage(INSIDE_NODES)
        .check(classes);
  }

  @ArchTest
  static void onePackageRewritesClasses(JavaClasses classes) {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".system.pekko.rewrite")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.objectweb.asm..")
        .check(classes);
  }

  /** Other commands then start without loading the SDK. */
  @ArchTest
  static void onlyTheToolServerUsesTheMcpSdk(JavaClasses classes) {
    noClasses()
        .that()
        .haveNameNotMatching(
            ROOT + "\\.serve\\.agent\\.(ToolServer|StdioConnection|LegacyRevisions).*")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.modelcontextprotocol..", "reactor..")
        .check(classes);
  }
}
