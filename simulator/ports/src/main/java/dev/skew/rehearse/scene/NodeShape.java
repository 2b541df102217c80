package dev.skew.rehearse.scene;

import dev.skew.kernel.text.Keyword;

/** The outline of a node in the cluster view and its legend. */
public enum NodeShape implements Keyword {
  CIRCLE,
  TRIANGLE,
  SQUARE,
  DIAMOND,
  HEXAGON,
  CYLINDER
}
