package dev.skew.world.service;

/** Admits a stable fraction of the users, so that the admitted ones can complete their work. */
final class AdmissionGate {

  private AdmissionGate() {}

  /** Whether a user is admitted; an admitted user stays admitted as the fraction grows. */
  static boolean admits(double fraction, String user) {
    return fraction >= 1 || Digests.unit(user) < fraction;
  }
}
