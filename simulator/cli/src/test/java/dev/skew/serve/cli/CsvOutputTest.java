package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CsvOutputTest {
  private static final String QUERY =
      """
      SELECT '=1+1' AS "=a", '+1' AS "@""b", '-5' c, '@x' d, chr(9) || 'x' e, chr(13) || 'x' f,
        ' =1' g, -5 h, -1.5 i, -2.5::DOUBLE j, 'a=b' k, NULL l, '=x'::ENUM('=x') m, true n -- end
      """;

  private static final String EXPECTED =
      """
      '=a,"'@""b",c,d,e,f,g,h,i,j,k,l,m,n
      '=1+1,'+1,'-5,'@x,'\tx,"'\rx",' =1,-5,-1.5,-2.5,a=b,,'=x,true
      """;

  @Test
  void printedCsvEscapesFormulasButNotNumbers(@TempDir Path directory) throws IOException {
    assertThat(sql(directory, QUERY, "--format=csv")).isEqualTo(EXPECTED.replace("\n", "\r\n"));
  }

  @Test
  void exportedCsvEscapesFormulasButNotNumbers(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("out.csv");

    sql(directory, QUERY, "--export=" + file);

    assertThat(Files.readString(file)).isEqualTo(EXPECTED);
  }

  @Test
  void exportedCsvKeepsRowOrderAndDuplicateColumns(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("out.csv");

    sql(directory, "SELECT range a, -range a FROM range(3) ORDER BY 2", "--export=" + file);

    assertThat(Files.readString(file)).isEqualTo("a,a_1\n2,-2\n1,-1\n0,0\n");
  }

  private static String sql(Path directory, String query, String option) throws IOException {
    Path scenario =
        Files.writeString(
            directory.resolve("a.yaml"),
            "{name: a, duration: 1s, topology: {nodes: [{role: etcd, count: 1}]}}");
    Terminal.Answer answer =
        new Terminal(new Simulation()).type("sql", query, "--scenario=" + scenario, option);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out();
  }
}
