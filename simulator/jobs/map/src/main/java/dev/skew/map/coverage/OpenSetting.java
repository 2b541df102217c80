package dev.skew.map.coverage;

import dev.skew.rehearse.assume.SettingValue;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An assumed setting on which results depend, and which the user is therefore asked for.
 *
 * @param others the values with which a result differs
 * @param failures the most harmful first
 */
public record OpenSetting(SettingValue assumed, List<SettingValue> others, List<Failure> failures) {

  /** The open settings of a map, the one with the most harm at stake first. */
  public static List<OpenSetting> of(CoverageMap map) {
    Map<SettingValue, OpenSetting> all = new LinkedHashMap<>();
    for (Failure failure : map.failures()) {
      failure.flips().stream()
          .flatMap(each -> each.changes().stream())
          .map(each -> new OpenSetting(each.assumed(), List.of(each.other()), List.of(failure)))
          .forEach(each -> all.merge(each.assumed, each, OpenSetting::plus));
    }
    return all.values().stream()
        .sorted(Comparator.comparingDouble(OpenSetting::harmAtStake).reversed())
        .toList();
  }

  private OpenSetting plus(OpenSetting other) {
    return new OpenSetting(
        assumed,
        Stream.concat(others.stream(), other.others.stream()).distinct().toList(),
        Stream.concat(failures.stream(), other.failures.stream()).distinct().toList());
  }

  private double harmAtStake() {
    return failures.stream()
        .filter(Failure::isConditional)
        .mapToDouble(each -> each.harmAtStake().share())
        .sum();
  }

  /** The assumed value, and then the others. */
  public List<SettingValue> answers() {
    return Stream.concat(Stream.of(assumed), others.stream()).toList();
  }
}
