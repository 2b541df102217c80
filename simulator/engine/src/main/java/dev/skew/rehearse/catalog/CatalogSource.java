package dev.skew.rehearse.catalog;

import dev.skew.world.plugin.Plugin;
import java.util.List;

/** A system's rule files, runbooks and Grafana dashboards. */
public interface CatalogSource extends Plugin {

  /**
   * Their paths from the root of the class path: {@code rules/NAME.yml}, {@code runbooks/NAME.yml}
   * or {@code dashboards/NAME.json}. By default, the lines of the resource {@code catalog.txt} in
   * the package of the implementing class, if it exists.
   */
  default List<String> catalogFiles() {
    return ClassPathCatalog.index(getClass(), ClassPathCatalog.INDEX);
  }

  /**
   * The built-in alerts in rule files of others that read its metrics. A scenario lists such an
   * alert if it has one of the systems that name it. By default, the lines of the resource {@code
   * alerts.txt} beside {@code catalog.txt}.
   */
  default List<String> sharedAlerts() {
    return ClassPathCatalog.index(getClass(), "alerts.txt");
  }
}
