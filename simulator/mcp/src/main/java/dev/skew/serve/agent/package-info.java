/** The server of the Model Context Protocol, and the tools with which an agent takes an exam. */
@NullMarked
package dev.skew.serve.agent;

import org.jspecify.annotations.NullMarked;
