package dev.skew.system.pekko.rewrite;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/** Loads the team's classes for one process, which therefore has static fields of its own. */
final class ApplicationLoader extends ClassLoader {

  private final LibraryLoader libraries;

  ApplicationLoader(LibraryLoader libraries) {
    super(NodeCode.APPLICATION_LOADER, libraries);
    this.libraries = libraries;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      byte[] bytes = libraries.applicationClass(name).orElse(null);
      return bytes == null ? libraries.loadClass(name) : defineClass(name, bytes, 0, bytes.length);
    }
  }

  @Override
  public @Nullable URL getResource(String name) {
    return libraries.getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return libraries.getResources(name);
  }
}
