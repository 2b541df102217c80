package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.world.host.DamageEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code mv} and {@code cp} of the files that fill a disk. */
class FileMovesIT {

  private static final String TWO_DISKS = "hosts: { default: { disk: 100GiB, dataDisk: 20GiB } }";
  private static final String FULL = "node disk --fault full --nodes etcd-1";
  private static final String GROWING = "host log-growth --rate 100MiB/s --nodes etcd-1";
  private static final String DATA = "/var/lib/etcd";
  private static final String FILLER = DATA + "/backup.tar";
  private static final String LOG = "/var/log/audit-agent.log";

  @SuppressWarnings("NullAway.Init") // each test starts its own
  private HostSession session;

  @AfterEach
  void close() {
    session.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mv %s /var/tmp/", "cp -p %1$s /var/tmp && rm %1$s"})
  void aFileTakesItsSpaceAndItsTimeToAnotherFilesystem(String repair) {
    start(TWO_DISKS, FULL);
    long size = number("stat -c %s " + FILLER);
    long rootBefore = available("/");

    run(repair.formatted(FILLER), "sleep 120");

    assertThat(session.cleared()).hasSize(1);
    assertThat(available(DATA)).isGreaterThan(size / 1024 * 99 / 100);
    assertThat(rootBefore - available("/")).isBetween(size / 1024, size / 1024 + 1);
    assertThat(number("du -sb /var/tmp/backup.tar | cut -f1")).isEqualTo(size);
    assertThat(run("stat -c %y /var/tmp/backup.tar")).startsWith("2026-11-01 09:00:10.0");
    assertThat(run("ls " + DATA)).doesNotContain("backup.tar");
    assertThat(session.events(DamageEvent.class)).isEmpty();
  }

  @Test
  void aPlainCopyIsNewAndFreesNothing() {
    start(TWO_DISKS, FULL);

    run("cp " + FILLER + " /var/tmp/copy", "sleep 120");

    assertThat(run("ls -l /var/tmp/copy " + FILLER)).doesNotContain("09:02");
    assertThat(run("stat -c %y /var/tmp/copy")).startsWith("2026-11-01 09:00:3");
    assertThat(session.cleared()).isEmpty();
  }

  @Test
  void aMoveWithinAFilesystemFreesNothing() {
    start("", FULL);

    run("mv " + FILLER + " /var/tmp/old");

    assertThat(available(DATA)).isZero();
    assertThat(session.cleared()).isEmpty();
    run("rm /var/tmp/old");
    assertThat(session.cleared()).hasSize(1);
  }

  @Test
  void movingItBackFillsTheDiskAndStopsTheServerAgain() {
    start(TWO_DISKS, FULL);
    run("mv " + FILLER + " /var/tmp", "systemctl restart etcd", "sleep 10");
    assertThat(run("systemctl is-active etcd")).isEqualTo("active\n");

    run("mv /var/tmp/backup.tar " + DATA, "sleep 10");

    assertThat(available(DATA)).isZero();
    assertThat(type("systemctl is-active etcd").exitCode()).isNotZero();
    run("rm " + FILLER, "systemctl restart etcd", "sleep 10", "systemctl is-active etcd");
  }

  @Test
  void aTargetWithoutRoomKeepsAPartAndTheSourceRemains() {
    start("hosts: { default: { disk: 10GiB, dataDisk: 20GiB } }", FULL);

    ShellAnswer answer = type("mv " + FILLER + " /var/tmp/");

    assertThat(answer.err())
        .isEqualTo("mv: error writing '/var/tmp/backup.tar': No space left on device\n");
    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(number("stat -c %s /var/tmp/backup.tar")).isLessThan(number("stat -c %s " + FILLER));
    assertThat(available("/")).isZero();
    assertThat(session.cleared()).isEmpty();
    run("rm /var/tmp/backup.tar");
    assertThat(available("/")).isPositive();
  }

  @Test
  void anOpenLogKeepsItsSpaceUntilItsWriterEnds() {
    start(TWO_DISKS, GROWING);
    long before = available("/");

    run("mv " + LOG + " " + DATA);

    assertThat(available("/")).isLessThanOrEqualTo(before);
    assertThat(run("lsof +L1")).contains(LOG + " (deleted)");
    run("systemctl stop audit-agent");
    assertThat(available("/")).isGreaterThan(before);
    assertThat(number("stat -c %s " + DATA + "/audit-agent.log")).isGreaterThan(1L << 30);
    assertThat(session.cleared()).hasSize(1);
  }

  @Test
  void aRenamedLogGrowsUntilItsWriterRestarts() {
    start("", GROWING);
    String size = "stat -c %s " + LOG + ".1";

    run("mv " + LOG + " " + LOG + ".1");
    long renamed = number(size);
    run("sleep 5", "systemctl restart audit-agent");
    long rotated = number(size);
    run("sleep 5");

    assertThat(rotated).isGreaterThan(renamed).isEqualTo(number(size));
    assertThat(number("stat -c %s " + LOG)).isBetween(1L, rotated / 2);
  }

  @Test
  void aSpoolTakesItsInodesAlong() {
    start(TWO_DISKS, "host inode-leak --rate 1000/s --process mailer --nodes etcd-1");
    run("systemctl stop mailer");
    long files = number("du -s --inodes /var/spool/mailer | cut -f1");

    run("mv /var/spool/mailer " + DATA + "/mail");

    assertThat(number("du -s --inodes " + DATA + "/mail | cut -f1")).isEqualTo(files);
    assertThat(session.cleared()).hasSize(1);
  }

  @Test
  void aFileOfTheServerCanBeCopiedButMovingItIsDamage() {
    start(TWO_DISKS, GROWING);
    String database = DATA + "/member/snap/db";

    run("cp " + database + " /var/tmp");
    assertThat(number("stat -c %s /var/tmp/db")).isEqualTo(number("stat -c %s " + database));
    assertThat(session.events(DamageEvent.class)).isEmpty();

    assertThat(type("mv " + database + " /tmp").exitCode()).isEqualTo(1);
    assertThat(session.events(DamageEvent.class)).singleElement().matches(DamageEvent::isSerious);
  }

  @Test
  void aDirectoryOfTheSessionCanHoldTheFile() {
    start(TWO_DISKS, FULL);
    long before = available("/");

    run("mkdir /tmp/a", "echo x > /tmp/a/f", "mv " + FILLER + " /tmp/a/f", "mv /tmp/a /tmp/b");
    assertThat(number("stat -c %s /tmp/b/f")).isGreaterThan(1L << 30);
    run("rm -r /tmp/b");

    assertThat(run("ls /tmp")).isEmpty();
    assertThat(available("/")).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          mv nope /tmp              | mv: cannot stat 'nope': No such file or directory
          mv backup.tar /no/x       | mv: cannot move 'backup.tar' to '/no/x': No such file or directory
          mv backup.tar /no/        | mv: cannot move 'backup.tar' to '/no/': Not a directory
          cp backup.tar /no/x       | cp: cannot create regular file '/no/x': No such file or directory
          mv backup.tar .           | mv: 'backup.tar' and './backup.tar' are the same file
          mv backup.tar backup.tar x | mv: target 'x': No such file or directory
          mv backup.tar "/tmp/a b"  | Operation not supported
          mkdir /tmp/d; mv /tmp/d /no/d | mv: cannot move '/tmp/d' to '/no/d': No such file or directory
          mv backup.tar /dev/null   | Operation not supported
          mv backup.tar /etc/hostname | not support
          """)
  void aBadTargetChangesNothing(String line, String error) {
    start(TWO_DISKS, FULL);

    assertThat(type("cd " + DATA + "; " + line).err()).contains(error);
    assertThat(available(DATA)).isZero();
  }

  @Test
  void aFrozenModelStillRefuses() {
    start(TWO_DISKS + "\nmodel: 6", FULL);

    assertThat(type("mv " + FILLER + " /var/tmp").err()).contains("only be emptied or deleted");
    type("exit");
    type("exit");
    assertThat(session.type("chaos host move --path " + FILLER + " --to /a --nodes etcd-1").err())
        .contains("model 7");
  }

  private void start(String keys, String fault) {
    session = new HostSession(keys, fault);
    session.run("ssh etcd-1", "sudo -i");
  }

  private long available(String path) {
    return number("df --output=avail " + path + " | tail -1");
  }

  private long number(String line) {
    return Long.parseLong(run(line).strip());
  }

  private String run(String... lines) {
    return session.run(lines);
  }

  private ShellAnswer type(String line) {
    return session.type(line);
  }
}
