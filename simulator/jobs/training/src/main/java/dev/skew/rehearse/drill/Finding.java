package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.RecoveryProblem;

/**
 * A problem of the cluster, with what is known about its origin.
 *
 * @param role the system that has it; empty if it belongs to no system in particular
 * @param entry the timeline entry or command that is still in force; empty for any other problem
 */
record Finding(RecoveryProblem problem, String role, String entry) {

  static Finding in(String role, RecoveryProblem problem) {
    return new Finding(problem, role, "");
  }
}
