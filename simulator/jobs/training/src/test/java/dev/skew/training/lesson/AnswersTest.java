package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswersTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          two                  | 2               | How many are down?             | true
          2 members            | 2               | How many are down?             | true
          none                 | 0               | How many more may you stop?    | true
          the database         | database        | Which service is overloaded?   | true
          the orders service   | orders          | Which one fails?               | true
          orders is failing    | orders          | Which one fails?               | true
          the leader is etcd-0 | etcd-0:2379     | Which member leads?            | true
          etcd0                | etcd-0:2379     | Which member leads?            | true
          etcd 0               | etcd-0:2379     | Which member leads?            | true
          error budget burn    | ErrorBudgetBurn | Which alert pages?             | true
          2.1.0                | v2.1.0          | Which version ran?             | true
          checkout             | /checkout       | Name a route.                  | true
          it returns A         | A               | Which value is there?          | true
          three                | 2               | How many are down?             | false
          one or two           | 2               | How many are down?             | false
          one, two             | 2               | How many are down?             | false
          1 2                  | 12              | How many are down?             | false
          1.2                  | 12              | How many are down?             | false
          -2                   | 2               | How many are down?             | false
          etcd-10              | etcd-1:2379     | Which member leads?            | false
          etcd-1 and etcd-0    | etcd-0:2379     | Which member leads?            | false
          not etcd-0           | etcd-0:2379     | Which member leads?            | false
          web orders cart      | orders          | Which one fails?               | false
          green blue           | blue            | Is it green, or is it blue?    | false
          it is a B            | A               | Which value is there?          | false
          """)
  void wordingIsForgivenButNotASecondCandidate(
      String typed, String right, String question, boolean isAccepted) {
    assertThat(Answers.judge(typed, List.of(right), question).accepted().isPresent())
        .isEqualTo(isAccepted);
  }
}
