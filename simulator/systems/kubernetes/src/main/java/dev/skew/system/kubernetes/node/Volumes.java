package dev.skew.system.kubernetes.node;

import dev.skew.system.kubernetes.api.Claim;
import java.util.LinkedHashMap;
import java.util.Map;

/** The storage behind the claims of a cluster. A volume is deleted with its claim. */
public final class Volumes {
  private final Map<Claim, Volume> volumes = new LinkedHashMap<>();

  public Volume of(Claim claim) {
    if (!volumes.containsKey(claim)) {
      volumes.keySet().removeIf(each -> !each.exists());
    }
    return volumes.computeIfAbsent(claim, Volume::new);
  }
}
