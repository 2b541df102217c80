package dev.skew.world.topology;

/**
 * A location; the scenario sets the link quality for each pair of regions.
 *
 * @param name the name, such as {@code eu-west}
 */
public record Region(String name) implements Comparable<Region> {

  public Region {
    if (name.isBlank()) {
      throw new IllegalArgumentException("region name must not be blank");
    }
  }

  @Override
  public int compareTo(Region other) {
    return name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return name;
  }
}
