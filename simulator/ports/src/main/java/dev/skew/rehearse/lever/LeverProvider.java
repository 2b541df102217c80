package dev.skew.rehearse.lever;

import dev.skew.world.plugin.Plugin;

/** A system whose settings are linked to faults. */
public interface LeverProvider extends Plugin {
  LeverSource levers();
}
