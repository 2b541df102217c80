package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReasonCodeTest {

  private static final Pattern ENUM = Pattern.compile("enum \\w+ implements [^{]*\\bReasonCode\\b");

  private record Code(String name, String template) implements ReasonCode {}

  private record Refused(Reason reason) implements TraceEvent {
    @Override
    public String kind() {
      return "refused";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.putReason("reason", reason);
    }
  }

  @Test
  void codesAreUniqueAndIncludeEveryReleasedOne() throws IOException, ClassNotFoundException {
    List<String> codes = new ArrayList<>();
    for (String type : enums()) {
      for (Object constant : Class.forName(type).getEnumConstants()) {
        codes.add(((ReasonCode) constant).name());
      }
    }
    Properties released = new Properties();
    try (InputStream in = ReasonCode.class.getResourceAsStream("/models/1/reasons.properties")) {
      released.load(in);
    }

    assertThat(released).isNotEmpty();
    assertThat(codes).doesNotHaveDuplicates().containsAll(released.stringPropertyNames());
  }

  @Test
  void theHashDependsOnTheCodeAndNotOnTheWording() {
    for (Model model : Model.values()) {
      assertThat(hash(model, new Code("MEMBER_DOWN", "{0} is down")))
          .as("%s", model)
          .isEqualTo(hash(model, new Code("MEMBER_DOWN", "cannot reach {0}")))
          .isNotEqualTo(hash(model, new Code("LAST_VOTER", "{0} is down")));
    }
  }

  /** The names of all enums of reason codes, most of which are package-private. */
  private static List<String> enums() throws IOException {
    List<String> names = new ArrayList<>();
    for (var source : Checkout.mainSources().entrySet()) {
      if (ENUM.matcher(Files.readString(source.getValue())).find()) {
        names.add(source.getKey());
      }
    }
    return names;
  }

  private static String hash(Model model, ReasonCode code) {
    Trace trace = new Trace(new EventQueue(), model.hashing());
    trace.record(new Refused(code.with("etcd-1")));
    return trace.hash();
  }
}
