package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {

  private static Options declared(Options options) {
    return options
        .flags("-b --batch", "--count")
        .values("-n --lines", "-name")
        .optionalValues("--color")
        .unsupported("-z --zero")
        .numeric("-n");
  }

  private static Arguments parse(Options options, String line) throws OptionException {
    return declared(options).parse(List.of(line.split(" ")));
  }

  @Test
  void valuesAreReadInEveryGetoptForm() throws OptionException {
    Arguments arguments =
        parse(Options.gnu("top"), "-bn1 a -n 2 --lines=3 --li -4 -5 --color - -name x -- -b");

    assertThat(arguments.values("--lines")).containsExactly("1", "2", "3", "-4", "5");
    assertThat(arguments.has("--batch")).isTrue();
    assertThat(arguments.value("--color")).contains("");
    assertThat(arguments.value("-name")).contains("x");
    assertThat(arguments.beforeDashes()).containsExactly("a", "-");
    assertThat(arguments.afterDashes()).containsExactly("-b");
  }

  @Test
  void parsingCanStopAtTheFirstOperand() throws OptionException {
    assertThat(parse(Options.gnu("ssh").stopAtOperand(), "-b host -n --").operands())
        .containsExactly("host", "-n", "--");
  }

  @Test
  void cobraFlagsTakeAnEqualsSign() throws OptionException {
    Arguments arguments = parse(Options.cobra("kubectl"), "-n=1 -b --batch=false");

    assertThat(arguments.number("-n", 0)).isEqualTo(1);
    assertThat(arguments.has("-b")).isFalse();
    assertThat(arguments.isOff("-b")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "-bq       | top: invalid option -- 'q'                  | error: unknown shorthand flag: 'q' in -q",
        "--co      | top: option '--co' is ambiguous             | error: unknown flag: --co",
        "-n        | top: option requires an argument -- 'n'     | error: flag needs an argument: 'n' in -n",
        "--batch=x | top: option '--batch' doesn't allow an      | error: invalid argument",
        "--zero    | top: option --zero is not supported in Skew | error: option --zero is not supported in Skew",
      })
  void errorsMatchTheRealLibrary(String line, String gnu, String cobra) {
    assertThatThrownBy(() -> parse(Options.gnu("top"), line)).hasMessageStartingWith(gnu);
    assertThatThrownBy(() -> parse(Options.cobra("kubectl"), line)).hasMessageStartingWith(cobra);
  }
}
