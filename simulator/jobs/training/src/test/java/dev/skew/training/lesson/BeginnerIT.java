package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.training.course.Course;
import dev.skew.training.live.LocalLesson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The slips that beginners have made in the built-in lessons. */
class BeginnerIT {

  @Test
  void killingAFollowerBeforeTheLeaderIsNamedAtOnce() {
    try (LocalLesson play = playTo(Course.standard(), "election", "Kill the leader")) {
      play.type("chaos node crash --kind kill --nodes etcd-1");
      assertThat(slip(play)).contains("acted on etcd-1", "about etcd-0");

      play.type(play.tutor().step().run());
      assertThat(slip(play)).contains("acted on etcd-1");

      play.move(LessonMove.back(play.status().step()));
      play.type("ssh etcd-0 sudo systemctl stop etcd");
      assertThat(play.type("wait").text()).contains("still needs", "etcd-4");
      play.type("ssh etcd-4 sudo systemctl start etcd");
      assertThat(play.status().page().conclusion()).contains("hands over");
    }
  }

  @Test
  void stoppingTheLeaderPassesAReleasedLessonThatAsksForACrash() {
    try (LocalLesson play = playTo(Course.of(Model.V5), "election", "Kill the leader")) {
      play.type("ssh etcd-0 sudo systemctl stop etcd");

      assertThat(play.status().stage()).isEqualTo(Stage.PASSED);
      assertThat(slip(play)).isEmpty();
    }
  }

  @Test
  void theMemberThatMissedTheWriteIsReallyRejected() {
    try (LocalLesson play = playTo(Course.standard(), "election", "Watch the vote")) {
      assertThat(play.type(play.tutor().step().run()).text())
          .contains("rejected pre-vote request from etcd-4", "elected leader etcd-3");
    }
  }

  @Test
  void theWrongClockIsNamedAtOnce() {
    try (LocalLesson play = playTo(Course.standard(), "clocks", "Set a clock back")) {
      play.type(play.tutor().step().run().replace("store-2", "store-1"));

      assertThat(slip(play)).contains("acted on store-1", "about store-2");
    }
  }

  @Test
  void theRightColorIsTheOneThatTheMemberHasAndATimedOutWriteCommits() {
    try (LocalLesson play = playTo(Course.standard(), "quorum", "Compare the terms")) {
      play.type("etcdctl --endpoints etcd-1:2379 put color pink");
      playTo(play, "Heal the network");
      play.type(play.tutor().step().run());

      assertThat(answer(play, "blue")).isEqualTo(Stage.ANSWER);
      assertThat(answer(play, "it is pink")).isEqualTo(Stage.PASSED);
      assertThat(slip(play)).isEmpty();

      play.move(LessonMove.next(play.status().step()));
      playTo(play, "Find out what became of it");
      assertThat(play.type(play.tutor().step().run()).text()).contains("amber");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "quorum, Heal the network, 'for n in 0 4; do ssh etcd-$n sudo iptables -F; done', ANSWER",
    "mixed-versions, Roll it back, kubectl rollout undo sts store --to-revision=1, PASSED",
    "quorum, Heal the network, ssh etcd-0 sudo systemctl restart etcd, WAIT"
  })
  void anotherRepairPassesIfItWorks(String lesson, String title, String line, Stage stage) {
    try (LocalLesson play = playTo(Course.standard(), lesson, title)) {
      play.type(line);
      play.type("sleep 90");

      assertThat(play.status().stage()).as(slip(play)).isEqualTo(stage);
      assertThat(slip(play).contains("passes if")).isEqualTo(stage == Stage.WAIT);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Close a port, ssh etcd-2 sudo iptables -A INPUT -p tcp --dport 2379 -j DROP, 2379, 2380",
    "Close a port, ssh etcd-2 sudo iptables -A INPUT -p tcp --dport 2380 -j DROP, a part, output",
    "Leave a test behind, ssh etcd-1 sudo tc qdisc add dev eth0 root netem loss 1%, 1%, 100%"
  })
  void aFaultThatFallsShortIsNamed(String title, String line, String done, String asked) {
    try (LocalLesson play = playTo(Course.standard(), "partition", title)) {
      play.type(line);

      assertThat(slip(play)).containsSubsequence(done, asked);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "mixed-versions, Start the daemon, ssh store-0 sudo systemctl start ntp",
    "partition, Leave a test behind, ssh etcd-1 sudo tc qdisc add dev eth0 root netem loss 99%"
  })
  void aCommandWhoseEffectOnlyNeedsTimeIsNoSlip(String lesson, String title, String line) {
    try (LocalLesson play = playTo(Course.standard(), lesson, title)) {
      play.type(line);
      assertThat(play.status().stage()).isEqualTo(Stage.WAIT);
      assertThat(slip(play)).isEmpty();

      play.type(LessonTools.WAIT);

      assertThat(play.status().stage()).isIn(Stage.ANSWER, Stage.PASSED);
    }
  }

  @Test
  void aFailoverReallyLosesTheLastConfirmedWrite() {
    try (LocalLesson play = playTo(Course.standard(), "failover", "Read it back")) {
      assertThat(play.type(play.tutor().step().run()).text()).contains("packed");
    }
  }

  private static String slip(LocalLesson play) {
    return play.status().slip().map(Slip::text).orElse("");
  }

  private static Stage answer(LocalLesson play, String text) {
    return play.move(LessonMove.answer(play.status().step(), text)).stage();
  }

  private static LocalLesson playTo(Course course, String name, String title) {
    LocalLesson play = new LocalLesson(course.findLesson(name).orElseThrow(), () -> {});
    playTo(play, title);
    return play;
  }

  /** Passes the steps before one as they are written, which must be no slip. */
  private static void playTo(LocalLesson play, String title) {
    while (!play.tutor().step().title().equals(title)) {
      LessonStep step = play.tutor().step();
      int number = play.status().step();
      step.run().lines().forEach(play::type);
      play.type(LessonTools.WAIT);
      step.question().ifPresent(each -> answer(play, each.answers(play.tutor().run()).get(0)));

      assertThat(slip(play)).isEmpty();
      assertThat(play.move(LessonMove.next(number)).step()).as(step.title()).isEqualTo(number + 1);
    }
  }
}
