package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Patches;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import java.util.List;
import java.util.Map;

/** The manifests that operators apply. An object remembers the last one, as with kubectl. */
public final class Configurations {

  public static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  public static final List<String> LAST_APPLIED_PATH =
      List.of("metadata", "annotations", LAST_APPLIED);

  private Configurations() {}

  /**
   * A manifest of the scenario as a repository would hold it: without the replicas that an
   * autoscaler sets.
   */
  public static Map<String, Object> of(Manifest manifest, KubernetesSettings settings) {
    boolean isAutoscaled =
        settings.objects().stream()
            .filter(each -> each.key().kind() == ObjectKind.AUTOSCALER)
            .anyMatch(each -> ((Autoscaler) each.preview()).target().equals(manifest.key()));
    return isAutoscaled
        ? Trees.with(manifest.tree(), List.of("spec", "replicas"), null)
        : manifest.tree();
  }

  /**
   * @throws InvalidDataException if it is invalid
   */
  static void check(Object configuration) {
    String expected = Manifest.read(configuration, "").key().kind().apiVersion();
    Object given = Trees.get(configuration, "apiVersion");
    if (!expected.equals(given)
        && !(expected.equals("autoscaling/v2") && "autoscaling/v1".equals(given))) {
      throw new InvalidDataException(List.of("apiVersion"), "must be " + expected);
    }
  }

  /** Drops what the output of {@code kubectl get} has besides the configuration. */
  static Map<String, Object> withoutServerFields(Object configuration) {
    Map<String, Object> tree = Trees.with(configuration, LAST_APPLIED_PATH, null);
    Map<String, Object> metadata = Trees.copy(tree.get("metadata"));
    metadata.keySet().retainAll(Manifest.METADATA);
    tree.put("metadata", metadata);
    tree.remove("status");
    return tree;
  }

  static Manifest apply(KubernetesCluster cluster, ObjectKey key, Object configuration) {
    Object merged =
        cluster
            .store()
            .find(key)
            .map(
                live ->
                    Patches.threeWay(
                        key.kind(),
                        last(live, cluster.settings()),
                        configuration,
                        live.manifest().tree()))
            .orElse(configuration);
    return Manifest.read(merged, key.namespace())
        .with(LAST_APPLIED_PATH, YamlText.json(configuration) + "\n");
  }

  /** An object that is older than the run was applied from the manifests of the scenario. */
  public static Object last(ApiObject<?> live, KubernetesSettings settings) {
    String text = live.annotations().get(LAST_APPLIED);
    try {
      return text != null
          ? YamlData.parse(text)
          : settings.objects().stream()
              .filter(each -> live.createdNanos() < 0 && each.key().equals(live.key()))
              .findFirst()
              .map(each -> of(each, settings))
              .orElse(Map.of());
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "the annotation %s of %s is invalid; remove it".formatted(LAST_APPLIED, live));
    }
  }
}
