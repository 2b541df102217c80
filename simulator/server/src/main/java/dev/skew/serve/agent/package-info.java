/** Offers an {@link dev.skew.training.exam.Exam} to an agent over the Model Context Protocol. */
@NullMarked
package dev.skew.serve.agent;

import org.jspecify.annotations.NullMarked;
