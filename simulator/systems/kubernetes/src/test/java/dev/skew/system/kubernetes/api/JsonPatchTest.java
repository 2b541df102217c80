package dev.skew.system.kubernetes.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.YamlData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonPatchTest {

  private static final Object TARGET = YamlData.parse("{a: [1, 2], b/c: {d: x}}");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {op: add, path: /a/0, value: 0}, {op: add, path: /a/-, value: 3} | {a: [0, 1, 2, 3], b/c: {d: x}}
          {op: replace, path: /a/1, value: 5} | {a: [1, 5], b/c: {d: x}}
          {op: test, path: /a/0, value: 1}, {op: remove, path: /b~1c/d} | {a: [1, 2], b/c: {}}
          {op: move, from: /a/0, path: /e} | {a: [2], b/c: {d: x}, e: 1}
          {op: copy, from: /a, path: /b~1c/d} | {a: [1, 2], b/c: {d: [1, 2]}}
          """)
  void operationsApplyInOrder(String operations, String result) {
    assertThat(apply(operations)).isEqualTo(YamlData.parse(result));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {op: remove, path: /e} | patch[0].path: /e does not exist
          {op: add, path: /a/3, value: 1} | patch[0].path: /a/3 does not exist
          {op: add, path: /a/0/x, value: 1} | patch[0].path: /a/0/x does not exist
          {op: add, path: /e} | patch[0].value: is required
          {op: test, path: /a/0, value: 2} | patch[0]: the test of /a/0 failed
          """)
  void aFailedOperationIsNamed(String operation, String message) {
    assertThatThrownBy(() -> apply(operation)).hasMessage(message);
  }

  @Test
  void copiesCannotGrowWithoutLimit() {
    assertThatThrownBy(() -> apply("{op: copy, from: /a, path: /a/-},".repeat(60)))
        .hasMessageContaining("too large");
  }

  private static Object apply(String operations) {
    return JsonPatch.apply(TARGET, YamlData.parse("[" + operations + "]"));
  }
}
