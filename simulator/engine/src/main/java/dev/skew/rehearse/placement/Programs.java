package dev.skew.rehearse.placement;

import java.util.Map;

/** The deployment of a system whose servers another system can run. */
public interface Programs {
  /** The role of those servers. */
  String role();

  /** Installs one of the {@link Placed} programs of its role. */
  Instance install(Seat seat);

  /** An operator has changed what a program is to run. */
  void onChanged(String program, String tag, Map<String, String> variables);
}
