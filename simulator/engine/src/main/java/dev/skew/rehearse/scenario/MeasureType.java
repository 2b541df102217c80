package dev.skew.rehearse.scenario;

import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A ground-truth number that expectations can refer to by its label. */
public interface MeasureType extends Labelled {

  Measure.Unit unit();

  /** A short description. */
  String meaning();

  static MeasureType of(String label, Measure.Unit unit, String meaning) {
    record Declared(String label, Measure.Unit unit, String meaning) implements MeasureType {}
    return new Declared(label, unit, meaning);
  }

  /** The built-in measures, then those that systems add. */
  static List<MeasureType> all() {
    List<MeasureType> all = new ArrayList<>(List.of(Measure.values()));
    SystemSchema.all().forEach(system -> all.addAll(system.measures()));
    return Plugins.unique("measure", all, MeasureType::label);
  }

  static Optional<MeasureType> labelled(String label) {
    return all().stream().filter(each -> each.label().equals(label)).findFirst();
  }
}
