package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.List;
import java.util.Optional;

/** Applies the settings of a kustomization that concern all its objects. */
record Transformers(ConfigFile settings) {
  private static final List<String> WORKLOADS =
      List.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet");
  private static final List<String> SCALED =
      List.of("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController");

  Resource apply(Resource resource) {
    Resource result = withReplicas(withImages(withName(withNamespace(resource))));
    for (ConfigFile entry : settings.items("labels")) {
      boolean selects = entry.isTrue("includeSelectors");
      result =
          withMetadata(
              result, "labels", entry.part("pairs"), selects || entry.isTrue("includeTemplates"));
      result = selects ? withSelector(result, entry.part("pairs")) : result;
    }
    result = withMetadata(result, "labels", settings.part("commonLabels"), true);
    result = withSelector(result, settings.part("commonLabels"));
    result = withMetadata(result, "annotations", settings.part("commonAnnotations"), true);
    for (String key : List.of("labels", "annotations")) {
      result = withMetadata(result, key, settings.part("commonMetadata", key), false);
    }
    return result;
  }

  private Resource withNamespace(Resource resource) {
    String key = resource.kind().equals("Namespace") ? "name" : "namespace";
    return settings
        .part("namespace")
        .or(() -> settings.part("targetNamespace"))
        .filter(
            each ->
                !each.text().isEmpty()
                    && !each.text().equals(resource.tree().textAt("metadata", key)))
        .map(each -> resource.with(ConfigTree.of(each), "metadata", key))
        .orElse(resource);
  }

  /** Kustomize renames the references to Secrets and ConfigMaps too, so both can stay. */
  private Resource withName(Resource resource) {
    String own = resource.tree().textAt("metadata", "name");
    String name = settings.text("namePrefix") + own + settings.text("nameSuffix");
    return name.equals(own) || resource.holdsFiles() || resource.kind().equals("Namespace")
        ? resource
        : resource.with(
            ConfigTree.text(name, resource.stated().file().originAt("metadata", "name")),
            "metadata",
            "name");
  }

  private static Resource withMetadata(
      Resource resource, String key, Optional<ConfigFile> pairs, boolean includesPods) {
    if (pairs.isEmpty()) {
      return resource;
    }
    Mapping map = ConfigTree.mapOf(pairs.get());
    Resource result = resource.with(map, "metadata", key);
    return includesPods && WORKLOADS.contains(resource.kind())
        ? result.with(map, "spec", "template", "metadata", key)
        : result;
  }

  private static Resource withSelector(Resource resource, Optional<ConfigFile> pairs) {
    if (pairs.isPresent() && WORKLOADS.contains(resource.kind())) {
      return resource.with(ConfigTree.mapOf(pairs.get()), "spec", "selector", "matchLabels");
    }
    return pairs
        .filter(each -> resource.kind().equals("Service"))
        .map(each -> resource.with(ConfigTree.mapOf(each), "spec", "selector"))
        .orElse(resource);
  }

  private Resource withReplicas(Resource resource) {
    for (ConfigFile entry : settings.items("replicas")) {
      if (SCALED.contains(resource.kind())
          && resource.identifiers("name").anyMatch(entry.text("name")::equals)) {
        return entry
            .part("count")
            .map(count -> resource.with(ConfigTree.of(count), "spec", "replicas"))
            .orElseGet(() -> resource.unsettledBy(entry));
      }
    }
    return resource;
  }

  private Resource withImages(Resource resource) {
    String[] path =
        switch (resource.kind()) {
          case "Pod" -> new String[] {"spec", "containers"};
          case "CronJob" ->
              new String[] {"spec", "jobTemplate", "spec", "template", "spec", "containers"};
          default -> new String[] {"spec", "template", "spec", "containers"};
        };
    if (settings.has("images")
        && resource.tree().at(path).orElse(null) instanceof ConfigTree.Sequence containers) {
      return resource.with(
          new ConfigTree.Sequence(
              containers.items().stream().map(this::withImage).toList(), containers.origin()),
          path);
    }
    return resource;
  }

  private ConfigTree withImage(ConfigTree container) {
    String image = container.textAt("image");
    String name = image.replaceFirst("[:@][^/]*$", "");
    for (ConfigFile entry : settings.items("images")) {
      if (entry.text("name").equals(name) && container instanceof Mapping map) {
        String tag =
            entry
                .part("newTag")
                .map(each -> ":" + each.text())
                .or(() -> entry.part("digest").map(each -> "@" + each.text()))
                .orElse(image.substring(name.length()));
        return map.with("image", entry.textOr("newName", name) + tag);
      }
    }
    return container;
  }
}
