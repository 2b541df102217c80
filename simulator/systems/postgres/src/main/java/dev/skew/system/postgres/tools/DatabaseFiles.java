package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Wal;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.pooler.PoolerSettings;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The logs, configuration and data directory of a database host. */
record DatabaseFiles(Site site) implements FileSource {
  private static final String OWNER = "postgres";
  private static final String WAL = DataDirectory.PATH + "/pg_wal";

  /** With more segments, {@code pg_wal} has a size but no listing. */
  private static final int MAX_LISTED_SEGMENTS = 4_096;

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    long now = site.hosts().premises().dateNanos(host);
    List<VirtualFile> files = new ArrayList<>();
    boolean isMember = host != null && site.deployment().members().contains(host);
    if (site.hasPatroni() && (host == null || isMember)) {
      files.add(VirtualFile.text(ConfigTexts.PATRONI, now, () -> ConfigTexts.patroni(site, host)));
    }
    if (host == null || !isMember) {
      return files;
    }
    BiConsumer<String, Supplier<String>> add =
        (path, text) -> files.add(VirtualFile.text(path, now, text).withOwner(OWNER));
    add.accept(ProgramLogs.POSTGRES, () -> ProgramLogs.file(site.hosts(), host, "postgres"));
    PoolerSettings pooler = site.deployment().settings().pgbouncer();
    if (pooler.enabled()) {
      add.accept(ProgramLogs.PGBOUNCER, () -> ProgramLogs.file(site.hosts(), host, "pgbouncer"));
      add.accept(ConfigTexts.PGBOUNCER, () -> ConfigTexts.pgbouncer(pooler));
    }
    site.deployment()
        .servers()
        .data(host)
        .ifPresent(
            data ->
                addDataFiles(
                    host, data, (name, text) -> add.accept(DataDirectory.PATH + "/" + name, text)));
    return files;
  }

  private void addDataFiles(
      NodeId host, DataDirectory data, BiConsumer<String, Supplier<String>> add) {
    add.accept("PG_VERSION", () -> "15\n");
    add.accept("pg_hba.conf", () -> ConfigTexts.HBA);
    add.accept("postgresql.conf", () -> ConfigTexts.postgresql(data, host, site.hasPatroni()));
    add.accept("postgresql.auto.conf", () -> ConfigTexts.autoConf(data));

    site.postgres(host)
        .ifPresent(
            server ->
                add.accept(
                    "postmaster.pid", () -> server.pid() + "\n" + DataDirectory.PATH + "\n"));
    if (data.isStandby()) {
      add.accept("standby.signal", () -> "");
    }
  }

  /** Replaces the entries that stand for the directories of the data, and lists the WAL files. */
  @Override
  public List<VirtualFile> filesAt(@Nullable NodeId host, String path) {
    if (host == null
        || !site.deployment().members().contains(host)
        || !(VirtualFiles.isWithin(path, DataDirectory.PATH)
            || VirtualFiles.isWithin(DataDirectory.PATH, path))) {
      return List.of();
    }
    long now = site.hosts().premises().dateNanos(host);
    List<VirtualFile> files =
        new ArrayList<>(List.of(VirtualFile.directory(DataDirectory.PATH, now)));
    DataDirectory data = site.deployment().servers().data(host).orElse(null);
    if (data != null) {
      files.add(VirtualFile.directory(DataDirectory.PATH + "/pg_replslot", now));
      data.slots()
          .forEach(
              slot ->
                  files.add(
                      VirtualFile.directory(
                          DataDirectory.PATH + "/pg_replslot/" + slot.name(), now)));
      data.usage()
          .forEach(
              each ->
                  files.add(
                      VirtualFile.directory(DataDirectory.PATH + "/" + each.path(), now)
                          .withSize(each.bytes())));
      if (data.wal().segments() <= MAX_LISTED_SEGMENTS) {
        addWal(data, now, files);
      }
    }
    return files.stream().map(each -> each.withOwner(OWNER)).toList();
  }

  private static void addWal(DataDirectory data, long now, List<VirtualFile> files) {
    Wal wal = data.wal();
    boolean isArchiving =
        !data.isStandby()
            && Parameter.ARCHIVE_MODE.parse(data.configured(Parameter.ARCHIVE_MODE)) > 0;
    files.add(VirtualFile.directory(WAL, now));
    files.add(VirtualFile.directory(WAL + "/archive_status", now));
    long current = Wal.segmentOf(wal.endLsn());
    for (long segment = wal.firstSegment(); segment <= current; segment++) {
      String name = wal.fileName(segment);
      files.add(
          VirtualFile.text(WAL + "/" + name, now, () -> VirtualFile.NO_CONTENT)
              .withSize(Wal.SEGMENT_BYTES));
      if (segment < current) {
        String status = isArchiving && segment >= data.unarchivedSegment() ? ".ready" : ".done";
        files.add(VirtualFile.text(WAL + "/archive_status/" + name + status, now, () -> ""));
      }
    }
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    if (isOnMember(call)
        && VirtualFiles.isWithin(path, DataDirectory.PATH)
        && !isFiller(call, path)) {
      throw FileException.unsupported(
          "Skew does not simulate writing to the data directory; use ALTER SYSTEM or patronictl");
    }
    return Optional.empty();
  }

  /** Deleting the data of a server that is down is a repair if there is another primary. */
  ServerData data(NodeId node) {
    boolean isStopped = site.hosts().machine(node).process() == null;
    return new ServerData(
        DataDirectory.PATH,
        site.postgres(node).isEmpty()
            && site.deployment().servers().primaries().stream()
                .anyMatch(each -> !each.equals(node)),
        Optional.of(ChaosLine.chaos(new PostgresAction.Wipe()).on(node))
            .filter(wipe -> isStopped && site.hasPatroni()),
        "use patronictl reinit, or stop Patroni and delete all of " + DataDirectory.PATH,
        List.of());
  }

  /** Emptying the file of a disk fault repairs it. */
  private boolean isFiller(Call call, String path) {
    OperatingSystem os =
        site.hosts().premises().operatingSystem(Objects.requireNonNull(call.host()));
    return os.storage().filler().filter(each -> each.path().equals(path)).isPresent();
  }

  private boolean isOnMember(Call call) {
    return call.host() != null && site.deployment().members().contains(call.host());
  }
}
