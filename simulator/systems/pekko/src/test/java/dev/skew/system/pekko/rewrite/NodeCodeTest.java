package dev.skew.system.pekko.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCodeTest {

  private final Path directory;

  NodeCodeTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void nodesLoadTheirOwnCopyOfPekko() throws ClassNotFoundException {
    NodeCode code = NodeCode.builtIn();

    Class<?> ofNodes = code.newApplicationLoader().loadClass(Address.class.getName());

    assertThat(ofNodes).isNotEqualTo(Address.class);
    assertThat(code.newApplicationLoader().loadClass(Address.class.getName())).isEqualTo(ofNodes);
    assertThat(code.entries().get(0).getParent()).hasFileName("pekko-nodes");
    assertThat(code.pekkoVersion()).isIn(PekkoVersions.TESTED);
  }

  @Test
  void anUntestedVersionIsRefused() throws IOException {
    NodeCode code = withJar("2.0.0", "org/apache/pekko/cluster/Cluster.class");

    assertThatThrownBy(code::newProgram)
        .hasMessageContainingAll("has Pekko 1.7.0 and 2.0.0", "not tested", "Use Pekko");
  }

  @Test
  void pekkoForScala3IsRefused() throws IOException {
    NodeCode code = withJar("1.7.0", "org/apache/pekko/actor/ActorSystem.tasty");

    assertThatThrownBy(code::newProgram).hasMessageContaining("another version of Scala");
  }

  @Test
  void aClassPathHasTheSyntaxOfJava() throws IOException {
    Path second = Files.createFile(directory.resolve("b.jar"));
    Path first = Files.createFile(directory.resolve("a.jar"));
    Files.createFile(directory.resolve("notes.txt"));

    assertThat(NodeClassPath.parse(directory + File.pathSeparator + directory + "/*\n"))
        .containsExactly(directory, first, second);
  }

  private NodeCode withJar(String version, String file) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
    Path jar = directory.resolve("other.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.putNextEntry(new JarEntry(file));
    }
    List<Path> entries = new ArrayList<>(List.of(jar));
    entries.addAll(NodeClassPath.bundled());
    return NodeCode.on(entries);
  }
}
