package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Optional;

/** A persistent volume claim. It is bound at once to a volume that any node can attach. */
public final class Claim extends ApiObject<Claim.Spec> {
  public record Spec(long capacityBytes, List<String> accessModes, String storageClass) {
    static Spec read(Fields spec) {
      Fields storage = spec.required().at("resources", "requests", "storage").required();
      if (storage.units() < 1 << 20) {
        throw storage.expected("at least 1Mi");
      }
      return new Spec(
          storage.units(),
          spec.at("accessModes")
              .list(
                  each ->
                      each.choice(
                          "ReadWriteOnce", "ReadWriteOncePod", "ReadWriteMany", "ReadOnlyMany")),
          spec.at("storageClassName").text());
    }
  }

  /** A directory on the disk of a mirrored machine. */
  public record LocalVolume(String name, String path) {}

  private Optional<LocalVolume> local = Optional.empty();

  Claim(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")));
  }

  public String volumeName() {
    return local.map(LocalVolume::name).orElseGet(() -> "pvc-" + uid());
  }

  public Optional<LocalVolume> local() {
    return local;
  }

  public void bind(LocalVolume volume) {
    local = Optional.of(volume);
  }
}
