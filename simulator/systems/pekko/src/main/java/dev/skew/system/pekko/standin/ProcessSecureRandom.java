package dev.skew.system.pekko.standin;

import java.security.SecureRandom;

/** Takes the place of {@link SecureRandom}, and draws from the current process. */
public class ProcessSecureRandom extends SecureRandom {

  private static final long serialVersionUID = 1L;

  public ProcessSecureRandom() {}

  /** A seed only adds to the entropy of the real class, so it does not fix the values. */
  public ProcessSecureRandom(byte[] seed) {}

  @Override
  public void nextBytes(byte[] bytes) {
    ProcessRandom.current().nextBytes(bytes);
  }

  @Override
  public byte[] generateSeed(int length) {
    byte[] bytes = new byte[length];
    nextBytes(bytes);
    return bytes;
  }
}
