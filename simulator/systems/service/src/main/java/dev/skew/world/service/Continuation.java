package dev.skew.world.service;

/**
 * Receives the results of a group of requests. It is called once for each part of the group that
 * ends in the same way at the same time, and the counts add up to the size of the group.
 */
@FunctionalInterface
interface Continuation {
  void accept(int count, Result result);
}
