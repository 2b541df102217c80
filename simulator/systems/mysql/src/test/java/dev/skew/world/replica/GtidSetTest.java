package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class GtidSetTest {

  private static final GtidSet SET = GtidSet.parse("mysql-1:1-7,mysql-0:1-100");

  @Test
  void isFormattedInServerOrder() {
    assertThat(SET).hasToString("mysql-0:1-100,mysql-1:1-7").isEqualTo(GtidSet.parse("" + SET));
    assertThat(GtidSet.EMPTY).hasToString("").isEqualTo(GtidSet.parse(""));
    assertThatIllegalArgumentException().isThrownBy(() -> GtidSet.parse("mysql-0:7-2"));
  }

  @Test
  void growsWithoutHoles() {
    GtidSet next = SET.with(new Gtid("mysql-1", 8)).with(new Gtid("mysql-2", 1));

    assertThat(next).hasToString("mysql-0:1-100,mysql-1:1-8,mysql-2:1-1");
    assertThat(next.countOutside(SET)).isEqualTo(2);
    assertThat(next.containsAll(SET)).isTrue();
    assertThat(SET.containsAll(next)).isFalse();
    assertThat(SET.contains(new Gtid("mysql-1", 8))).isFalse();
  }

  @Test
  void holesAreKeptUntilTheyAreFilled() {
    GtidSet holed = GtidSet.parse("b:1,a:7-9:1-3").with(new Gtid("a", 5));

    assertThat(holed.text()).isEqualTo("a:1-3:5:7-9,b:1");
    assertThat(holed.contains(new Gtid("a", 4))).isFalse();
    assertThat(GtidSet.parse("a:2-10").minus(holed).text()).isEqualTo("a:4:6:10");
    assertThat(GtidSet.parse("a:2-10").countOutside(holed)).isEqualTo(3);
    assertThat(GtidSet.parse("a:2-7").intersection(holed).text()).isEqualTo("a:2-3:5:7");
    assertThat(holed.with(new Gtid("a", 6)).with(new Gtid("a", 4)).text()).isEqualTo("a:1-9,b:1");
  }

  @Test
  void unionHasTheMembersOfEitherSet() {
    GtidSet other = GtidSet.parse("mysql-0:1-3,mysql-1:1-9,mysql-3:1-1");

    assertThat(SET.union(other)).hasToString("mysql-0:1-100,mysql-1:1-9,mysql-3:1-1");
    assertThat(other.union(SET)).isEqualTo(SET.union(other)).hasSameHashCodeAs(SET.union(other));
  }
}
