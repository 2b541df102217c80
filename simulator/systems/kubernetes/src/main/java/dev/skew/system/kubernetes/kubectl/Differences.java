package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.LineDiff;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.Configurations;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** {@code kubectl diff}: the live objects against those that {@code apply} would leave. */
record Differences(ApiClient client) {
  static final Options OPTIONS =
      ManifestSource.OPTIONS.unsupported("--prune --server-side --force-conflicts");
  private static final int CONTEXT_LINES = 3;
  private static final long MAX_STEPS = 4_000_000;

  private static final int EXIT_SAME = 0;
  private static final int EXIT_DIFFERENT = 1;
  private static final int EXIT_ERROR = 2;

  Turn run(List<String> words) {
    StringBuilder out = new StringBuilder();
    return KubectlException.guard(
            () -> {
              ManifestSource.read(client.request(), words).forEach(each -> out.append(of(each)));
              return Turn.done(ShellAnswer.NOTHING);
            })
        .andThen(done -> Turn.done(answer(out.toString(), done)));
  }

  private static ShellAnswer answer(String differences, ShellAnswer comparison) {
    if (comparison.exitCode() != 0) {
      return new ShellAnswer(differences, comparison.err(), EXIT_ERROR);
    }
    return new ShellAnswer(
        differences, comparison.err(), differences.isEmpty() ? EXIT_SAME : EXIT_DIFFERENT);
  }

  private String of(ManifestSource source) {
    Manifest merged;
    try {
      merged = source.action(client).result(client.cluster());
      client.cluster().api().checkPut(merged);
    } catch (InvalidDataException e) {
      throw source.invalid(e);
    }
    ObjectKey key = merged.key();
    Manifest live = client.cluster().store().find(key).map(ApiObject::manifest).orElse(null);
    LineDiff diff =
        of(text(live, merged, "before"), text(merged, live, "after"), steps -> charge(key, steps));
    return diff.isEmpty() ? "" : header(key) + diff.unified(CONTEXT_LINES);
  }

  private String header(ObjectKey key) {
    String file =
        String.join(
            ".",
            key.kind().apiVersion().replace('/', '.'),
            key.kind().title(),
            key.namespace(),
            key.name());
    Times times = new Times(client.request().hosts().premises());
    String date = Dates.format(times.date(client.request().nowNanos()), "%F %T.%N +0000");
    return """
        diff -u -N /tmp/LIVE/%1$s /tmp/MERGED/%1$s
        --- /tmp/LIVE/%1$s\t%2$s
        +++ /tmp/MERGED/%1$s\t%2$s
        """
        .formatted(file, date);
  }

  private void charge(ObjectKey key, long steps) {
    if (steps > MAX_STEPS) {
      throw KubectlException.error(key + " has more differences than the simulation can compare");
    }
    client.request().session().charge(steps);
  }

  /** The values of a secret are masked, and marked with the side if the other one differs. */
  private static String text(@Nullable Manifest own, @Nullable Manifest other, String side) {
    if (own == null) {
      return "";
    }
    Map<String, Object> tree = own.with(Configurations.LAST_APPLIED_PATH, null).tree();
    if (own.key().kind() == ObjectKind.SECRET && own.get("data") != null) {
      Map<String, Object> data = Trees.copy(own.get("data"));
      data.replaceAll(
          (name, value) -> {
            Object rival = other == null ? null : other.get("data", name);
            return rival == null || rival.equals(value) ? "***" : "*** (" + side + ")";
          });
      tree = Trees.with(tree, List.of("data"), data);
    }
    return Yaml.write(tree);
  }

  static LineDiff of(String before, String after, LongConsumer spend) {
    return new LineDiff(lines(before), lines(after), UnaryOperator.identity(), spend);
  }

  private static List<String> lines(String text) {
    return text.lines().map(line -> line + "\n").toList();
  }
}
