package dev.skew.map.trial;

import dev.skew.rehearse.monitor.Packed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A run and what alerts did in it, as the run cache keeps them and servers exchange them. */
final class CacheEntry {

  /** The run stays compressed, because only the behaviors change when a rule is edited. */
  private final byte[] compressedRun;

  private final KnownBehaviors behaviors;

  private CacheEntry(byte[] compressedRun, KnownBehaviors behaviors) {
    this.compressedRun = compressedRun;
    this.behaviors = behaviors;
  }

  static CacheEntry of(SimulatedRun run, KnownBehaviors behaviors) {
    return new CacheEntry(compress(run.toBytes()), behaviors);
  }

  static CacheEntry read(byte[] bytes) {
    Packed.In in = new Packed.In(bytes);
    return new CacheEntry(in.bytes(), KnownBehaviors.read(in));
  }

  /** Returns empty if the run was recorded for other metrics. */
  Optional<SimulatedRun> run(TuningTrial trial, Predicate<String> demand) {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressedRun))) {
      return SimulatedRun.read(in.readAllBytes(), trial, demand);
    } catch (IOException e) {
      throw new UncheckedIOException("the cache returned a damaged entry", e);
    }
  }

  KnownBehaviors behaviors() {
    return behaviors;
  }

  byte[] toBytes() {
    Packed.Out out = new Packed.Out();
    out.bytes(compressedRun);
    behaviors.write(out);
    return out.toBytes();
  }

  private static byte[] compress(byte[] bytes) {
    Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(compressed, deflater)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      deflater.end();
    }
    return compressed.toByteArray();
  }
}
