package dev.skew.kernel.pekko;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * Loads what its parent loads, but lists no jar manifests. At each start, Pekko parses all of them
 * to compare the versions of its modules, which takes more time than the rest of the start.
 */
final class ManifestHidingLoader extends ClassLoader {

  static final ClassLoader INSTANCE = new ManifestHidingLoader();

  private ManifestHidingLoader() {
    super(ManifestHidingLoader.class.getClassLoader());
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return name.equals(JarFile.MANIFEST_NAME)
        ? Collections.emptyEnumeration()
        : super.getResources(name);
  }
}
