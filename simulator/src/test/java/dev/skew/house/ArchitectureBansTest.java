package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each ban of {@link ArchitectureIT} detects a deliberate violation. */
class ArchitectureBansTest {

  private static final JavaClass VIOLATING = new ClassFileImporter().importClass(Violating.class);

  private static final JavaClass COMPLIANT = new ClassFileImporter().importClass(Compliant.class);

  @Test
  void detectsWallClockReads() {
    assertThat(violations(VIOLATING, BannedCalls.WALL_CLOCK)).isEqualTo(2);
    assertThat(violations(COMPLIANT, BannedCalls.WALL_CLOCK)).isZero();
  }

  @Test
  void detectsUnseededRandomness() {
    assertThat(violations(VIOLATING, BannedCalls.UNSEEDED_RANDOMNESS)).isEqualTo(4);
    assertThat(violations(COMPLIANT, BannedCalls.UNSEEDED_RANDOMNESS)).isZero();
  }

  @Test
  void detectsArithmeticThatMayDifferBetweenJvms() {
    assertThat(violations(VIOLATING, BannedCalls.NON_STRICT_MATH)).isEqualTo(1);
    assertThat(violations(COMPLIANT, BannedCalls.NON_STRICT_MATH)).isZero();
  }

  @Test
  void detectsSystemNamesInStringsAndEnumConstants() {
    assertThat(
            SystemNames.inStrings(
                "f('\"', \"mysqld\", \"\"\"\n ssh store-0\"\"\", \"role:service\");"))
        .containsExactly("mysql", "service", "store");
    assertThat(SystemNames.inStrings("/* \"etcd\" */ etcd(\"store the service\"); // \"mysql\""))
        .isEmpty();
    assertThat(SystemNames.inConstants(Stream.of("ETCD_QUOTA", "RESTORE"))).containsExactly("etcd");
  }

  private static long violations(JavaClass type, DescribedPredicate<JavaAccess<?>> ban) {
    return type.getAccessesFromSelf().stream().filter(ban).count();
  }

  /** Makes every banned call. */
  static final class Violating {

    String callBanned() {
      long clock = System.nanoTime() + Instant.now().toEpochMilli();
      double random = Math.random() + new Random(clock).nextDouble();
      return UUID.randomUUID() + ":" + Math.log(random);
    }
  }

  /** Makes similar calls that are allowed. */
  static final class Compliant {

    String callAllowed(double value) {
      return Instant.ofEpochMilli(0) + ":" + StrictMath.log(value) + Math.sqrt(value);
    }
  }
}
