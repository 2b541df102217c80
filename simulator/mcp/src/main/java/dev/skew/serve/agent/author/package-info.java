/** The tools with which an assistant writes an incident as a scenario, and tests it. */
@NullMarked
package dev.skew.serve.agent.author;

import org.jspecify.annotations.NullMarked;
