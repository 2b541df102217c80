package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.UnitFiles;

/** {@code systemctl enable}, {@code disable}, {@code mask} and {@code unmask} of one unit. */
record UnitInstall(Node node, Unit unit) {

  UnitFiles.State state() {
    return node.os().unitFiles().state(unit.name());
  }

  Turn change(UnitAct.Install change) {
    String mask = "/etc/systemd/system/" + unit.service();
    String link = "/etc/systemd/system/multi-user.target.wants/" + unit.service();
    if (change == UnitAct.Install.ENABLE && state() == UnitFiles.State.MASKED) {
      return Turn.fail(1, "Failed to enable unit: Unit file " + mask + " is masked.");
    }
    if (!node.os().unitFiles().differs(unit.name(), change)) {
      return Turn.print("");
    }
    if (unit.kind() == Task.Kind.SYSTEM || unit.kind() == Task.Kind.HELPER) {
      return Turn.fail(
          1, "systemctl: " + change.label() + " is not supported for " + unit.service());
    }
    String message =
        switch (change) {
          case ENABLE -> "Created symlink " + link + " → /lib/systemd/system/" + unit.service();
          case DISABLE -> "Removed \"" + link + "\"";
          case MASK -> "Created symlink " + mask + " → /dev/null";
          case UNMASK -> "Removed \"" + mask + "\"";
        };
    return node.run(ChaosLine.chaos(new HostAction.ChangeUnitFile(unit.name(), change)))
        .andThen(
            answer -> answer.exitCode() == 0 ? Turn.fail(0, message + ".") : Turn.done(answer));
  }
}
