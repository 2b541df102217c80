package dev.skew.rehearse.drill;

/**
 * A medal with the reason for it.
 *
 * @param value the measured value, such as seconds or a fraction; infinite if the event never
 *     occurred
 * @param evidence the explanation shown to the user
 */
public record Grade(Medal medal, double value, String evidence) {}
