package dev.skew.observe.alert;

import dev.skew.kernel.Seed;
import java.util.List;

/**
 * The offset of a group's evaluations within its interval. Prometheus derives it from a hash of
 * file and name ({@code rules/group.go}). It affects time to detect, so a study of delays must try
 * many.
 */
@FunctionalInterface
public interface Phases {

  /** Evaluates at multiples of the interval since the epoch, as promtool's tests do. */
  Phases NONE = group -> 0;

  /** Milliseconds from a multiple of the interval to the evaluation, less than the interval. */
  long phaseMillis(RuleGroup group);

  /** Derives each offset from the group name and the seed. */
  static Phases spread(Seed seed) {
    return group ->
        Math.floorMod(seed.fork(fileKey(group), group.name()).value(), group.intervalMillis());
  }

  /**
   * Moving, renaming or uploading a file must not change a result, so all user files share one key.
   * Stored sandboxes depend on that key, and on those of the built-in files of the first release.
   * Later built-in files have names that users choose too.
   */
  static String fileKey(RuleGroup group) {
    String name = group.file().substring(group.file().lastIndexOf('/') + 1);
    for (RulePack pack :
        List.of(RulePack.TRUTH_HEALTH, RulePack.ASYNC_HEALTH, RulePack.AS_PRINTED)) {
      if (pack.fileName().equals(name) || pack.fileName().equals(name + ".yml")) {
        return pack.fileName();
      }
    }
    return "rules";
  }
}
