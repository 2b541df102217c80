package dev.skew.system.postgres.psql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.skew.rehearse.shell.Jump;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrinterTest {

  private static final Result ROWS =
      Result.of(
          List.of("n", "text", "z", "last"),
          List.of(
              Arrays.<@Nullable Object>asList(1, "a\nbcd", null, "x\ny\tq"),
              Arrays.<@Nullable Object>asList(22, "q,\"", "r", "s")));

  @ParameterizedTest
  @ValueSource(strings = {"-X", "-x", "-t", "-xt", "-A", "-Ax", "-At", "--csv"})
  void printsAsTheRealPsql(String option) {
    Printer printer = new Printer();
    printer.isTuplesOnly = option.endsWith("t");
    printer.format =
        option.equals("--csv")
            ? Printer.Format.CSV
            : option.contains("A") ? Printer.Format.UNALIGNED : Printer.Format.ALIGNED;
    boolean isExpanded = option.contains("x");

    assertThat(
            printer.print(ROWS, isExpanded, "")
                + printer.print(Result.of(List.of("n"), List.of()), isExpanded, ""))
        .isEqualTo(Terminal.recorded("formats.txt").get(option));
  }

  @Test
  void stopsBeforePaddingFillsTheHeap() {
    List<List<String>> rows = new ArrayList<>(Collections.nCopies(10_000, List.of("", "")));
    rows.add(List.of("x".repeat(100_000), ""));

    assertThrows(
        Jump.class, () -> new Printer().print(Result.of(List.of("a", "b"), rows), false, ""));
  }
}
