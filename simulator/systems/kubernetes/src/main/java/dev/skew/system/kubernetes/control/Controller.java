package dev.skew.system.kubernetes.control;

/** Moves objects toward their specification. A call that finds nothing to do changes nothing. */
interface Controller {
  void sync();
}
