package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.MACHINE;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.system.host.tools.HostAction.Copy;
import dev.skew.system.host.tools.HostAction.Move;
import dev.skew.system.host.tools.HostAction.Transfer;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.host.FileMoves;
import dev.skew.world.host.HostFile;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.host.Storage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The commands that {@code mv} and {@code cp} record for a file that takes space on a host. */
final class FileActions {

  private static final Flag<String> TO =
      new Flag<>("to", "PATH", FileActions::target, text -> text, null, "new absolute path");
  private static final Flag<Boolean> KEEP_TIME =
      Flag.toggle("keep-time", "give the copy the time of the original");

  static final List<FaultType<?>> ALL =
      List.of(
          transfer(
              FaultType.on(MACHINE, "host", "move", Move.class)
                  .atOnce()
                  .with(HostRepairs.PATH, Move::path)
                  .with(TO, Move::to)
                  .makeRecord("move a file; only another filesystem frees its space")
                  .phrase("move {path} to {to}"),
              FileActions::move),
          transfer(
              FaultType.on(MACHINE, "host", "copy", Copy.class)
                  .atOnce()
                  .with(HostRepairs.PATH, Copy::path)
                  .with(TO, Copy::to)
                  .with(KEEP_TIME, Copy::keepsTime)
                  .makeRecord("copy a file, which takes its space again")
                  .phrase("copy {path} to {to}[{keep-time}, with its time]"),
              FileActions::copy));

  private FileActions() {}

  /**
   * Completes the declaration of a move or a copy.
   *
   * @param change performs it on a node, and returns whether the file had room
   */
  private static <F extends Transfer> FaultType<F> transfer(
      FaultType<F> type, BiPredicate<ActiveFault<F>, NodeId> change) {
    return type.validate(
            (action, scope) ->
                ModelFeature.MOVABLE_FILES.isIn(HostFaults.modelOf(scope))
                    ? Optional.empty()
                    : Optional.of(HostReason.NO_MOVABLE_FILES.with()))
        .refuse(FileActions::refuse)
        .referringTo(Transfer::path, HostReason.NO_SUCH_FILE)
        .answered()
        .apply(active -> apply(active, change));
  }

  private static Optional<Reason> refuse(ActiveFault<? extends Transfer> active) {
    return NodeFaults.refuseClients(active)
        .or(
            () ->
                active.nodes().stream().flatMap(node -> refuse(active, node).stream()).findFirst());
  }

  private static Optional<Reason> refuse(ActiveFault<? extends Transfer> active, NodeId node) {
    Transfer action = active.fault();
    OperatingSystem host = HostFaults.host(active, node);
    Optional<HostFile> source = findSource(active, node);
    if (source.isEmpty()) {
      return Optional.of(HostReason.NO_SUCH_FILE.with(node, action.path()));
    }
    FileMoves moves = new FileMoves(host);
    if (!moves.mayWrite(source.get(), action.to())) {
      return Optional.of(HostReason.PATH_IN_USE.with(node, action.to()));
    }
    return moves.hasRoomForName(action.to())
        ? Optional.empty()
        : Optional.of(HostReason.TOO_MANY_FILES.with(node, FileMoves.MAX_FILES));
  }

  private static <F extends Transfer> void apply(
      ActiveFault<F> active, BiPredicate<ActiveFault<F>, NodeId> change) {
    boolean hadRoom = true;
    for (NodeId node : active.nodes()) {
      hadRoom &= change.test(active, node);
    }
    String noSpace = "error writing '%s': No space left on device".formatted(active.fault().to());
    active.answer(hadRoom, Reason.verbatim(hadRoom ? "done" : noSpace));
  }

  private static boolean move(ActiveFault<Move> active, NodeId node) {
    return new FileMoves(HostFaults.host(active, node))
        .move(source(active, node), active.fault().to(), () -> NodeFaults.freeDisk(active, node));
  }

  private static boolean copy(ActiveFault<Copy> active, NodeId node) {
    return new FileMoves(HostFaults.host(active, node))
        .copy(source(active, node), active.fault().to(), active.fault().keepsTime());
  }

  private static HostFile source(ActiveFault<? extends Transfer> active, NodeId node) {
    return findSource(active, node).orElseThrow();
  }

  /** Only its system knows what the loss of a server's file does, so that can only be copied. */
  private static Optional<HostFile> findSource(
      ActiveFault<? extends Transfer> active, NodeId node) {
    Storage storage = HostFaults.host(active, node).storage();
    String path = active.fault().path();
    return active.fault() instanceof Move ? storage.find(path) : storage.findOriginal(path);
  }

  private static String target(String text) {
    if (!Transfer.isTarget(text)) {
      throw new IllegalArgumentException(
          "must be the absolute path of a file, such as /var/tmp/app.log, got " + text);
    }
    return text;
  }
}
