package dev.skew.system.kubernetes.kubectl;

import dev.skew.system.kubernetes.api.Trees;
import java.util.List;
import java.util.Map;

/** Describes an object that is not stored, but follows from others. */
record DerivedDescription(Sheet sheet, Resource resource) {

  void write() {
    switch (resource.kind()) {
      case ENDPOINTS -> {
        sheet.list("Labels", resource.labels().entrySet()).row("Subsets:");
        field("  Addresses", "subsets[*].addresses[*].ip");
        field("  NotReadyAddresses", "subsets[*].notReadyAddresses[*].ip");
        sheet.optional("  Ports", resource.text("subsets[*].ports[*].port"));
      }
      case VOLUME -> {
        field("StorageClass", "spec.storageClassName");
        field("Status", "status.phase");
        sheet.field("Claim", resource.render("{.spec.claimRef.namespace}/{.spec.claimRef.name}"));
        field("Reclaim Policy", "spec.persistentVolumeReclaimPolicy");
        field("Access Modes", "spec.accessModes[*]");
        field("Capacity", "spec.capacity.storage");
        sheet.optional("Path", resource.text("spec.local.path"));
      }
      default -> {
        Map<String, Object> fields = Trees.copy(resource.body());
        fields.keySet().removeAll(List.of("apiVersion", "kind", "metadata"));
        Yaml.write(fields).lines().forEach(sheet::row);
      }
    }
  }

  private void field(String name, String path) {
    sheet.field(name, Rows.orNone(resource.text(path)));
  }
}
