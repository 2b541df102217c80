package dev.skew.system.mysql.status;

import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.replica.Plugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Status counters or variables, some of which exist only with a semi-synchronous plugin. */
public record PluginStatusFields(
    List<StatusField> always, List<StatusField> ofSource, List<StatusField> ofReplica) {

  public List<StatusField> of(ServerReport server) {
    boolean isSource = server.view().hasPlugin(Plugin.RPL_SEMI_SYNC_SOURCE);
    boolean isReplica = server.view().hasPlugin(Plugin.RPL_SEMI_SYNC_REPLICA);
    if (!isSource && !isReplica) {
      return always;
    }
    List<StatusField> all = new ArrayList<>(always);
    all.addAll(isSource ? ofSource : List.of());
    all.addAll(isReplica ? ofReplica : List.of());
    return all;
  }

  public Optional<StatusField> find(String name, ServerReport server) {
    return of(server).stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }

  public Stream<StatusField> ofPlugins() {
    return Stream.concat(ofSource.stream(), ofReplica.stream());
  }
}
