package dev.skew.system.kubernetes.api;

/** An object that creates pods from a template. */
public interface Templated {
  Template template();
}
