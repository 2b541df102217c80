package dev.skew.system.mysql.client;

import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.system.mysql.cluster.MysqlDeployment;
import dev.skew.system.mysql.server.ErrorLog;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.VariableValues;
import dev.skew.system.mysql.status.VariableTables;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files that a server writes: its logs, and the variables of {@code SET PERSIST}. */
public record ServerFiles(Hosts hosts) implements FileSource {
  private static final String DIRECTORY = "/var/lib/mysql";

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    if (host == null || !hosts.machine(host).role().equals(ServerConfig.ROLE)) {
      return List.of();
    }
    Premises premises = hosts.premises();
    MysqlSoftware software = premises.find(MysqlDeployment.class).orElseThrow().software(host);
    long now = premises.dateNanos(host);
    List<VirtualFile> files = new ArrayList<>();
    files.add(VirtualFile.text(ErrorLog.PATH, now, () -> errorLog(host, software.config())));
    Map<ServerVariable, Long> persisted = software.node().view(premises.nowNanos()).persisted();
    if (!persisted.isEmpty()) {
      files.add(
          VirtualFile.text(VariableTables.PERSISTED_FILE, now, () -> json(persisted))
              .withOwner("mysqld"));
    }
    return files;
  }

  /** Deleting the oldest binary log has the effect of purging it, and needs no free space. */
  @Override
  public Optional<Turn> remove(Call call, String path) throws FileException {
    NodeId host = call.host();
    if (host == null
        || !path.matches(DIRECTORY + "/binlog\\.\\d+")
        || !(hosts.machine(host).process() instanceof MysqlServer server)) {
      return Optional.empty();
    }
    if (!call.isRoot()) {
      throw new FileException("Permission denied");
    }
    List<LogPosition> logs = server.report().view().logFiles();
    if (logs.size() < 2 || !path.endsWith(logs.get(0).fileName())) {
      throw FileException.unsupported(
          "Skew can delete only the oldest binary log, and never the current one");
    }
    return Optional.of(
        MysqlActions.runChaos(MysqlActions.purgeCommand(logs.get(1).fileName()), server.report()));
  }

  /** Deleting the data of a stopped server is a repair if another server takes the writes. */
  public ServerData data(NodeId node) {
    boolean hasOtherPrimary =
        hosts.withRole(ServerConfig.ROLE).stream()
            .anyMatch(
                each ->
                    !each.id().equals(node)
                        && each.process() instanceof MysqlServer other
                        && !other.report().node().isReadOnly());
    MysqlSoftware software =
        hosts.premises().find(MysqlDeployment.class).orElseThrow().software(node);
    List<LogPosition> logs = software.node().view(hosts.premises().nowNanos()).logFiles();
    return new ServerData(
        DIRECTORY,
        hasOtherPrimary && hosts.machine(node).process() == null,
        Optional.empty(),
        "start the server, and replace its data with CLONE INSTANCE",
        logs.stream()
            .limit(Math.max(0, logs.size() - 1))
            .map(each -> DIRECTORY + "/" + each.fileName())
            .toList());
  }

  private String errorLog(NodeId host, ServerConfig config) {
    OperatingSystem os = hosts.premises().operatingSystem(host);
    List<LogRecord> records =
        hosts.premises().log().stream().filter(each -> host.equals(each.line().node())).toList();
    return ErrorLog.text(records, config, os.serverPid() - (os.server().isDown() ? 1 : 0));
  }

  /** The persisted variables, without the metadata of each change, which is not simulated. */
  private static String json(Map<ServerVariable, Long> persisted) {
    return persisted.entrySet().stream()
        .map(
            each ->
                "\"%s\": {\"Value\": \"%s\"}"
                    .formatted(
                        each.getKey().label(), VariableValues.text(each.getKey(), each.getValue())))
        .collect(
            Collectors.joining(", ", "{\"Version\": 2, \"mysql_dynamic_variables\": {", "}}\n"));
  }
}
