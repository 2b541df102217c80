/**
 * The syntax of Compose files, environment files and Dockerfiles.
 *
 * <p>These readers open no file and do not choose which files are used together. An audit reads all
 * Compose files and keeps their variables as placeholders. A draft reads one project, with the
 * variables of its {@code .env}.
 */
@NullMarked
package dev.skew.monitoring.container;

import org.jspecify.annotations.NullMarked;
