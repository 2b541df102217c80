import { duration } from "./time";

/** The unit of a value, as named by the server; values are in the base unit. */
export type Unit =
  "count" | "share" | "seconds" | "offset-seconds" | "per-second" | "factor" | "rate";

const round = (value: number, digits: number) =>
  value.toLocaleString("en", { maximumFractionDigits: digits });

/** Formats a value with its unit and a readable precision. */
export function quantity(value: number | null, unit: string): string {
  if (value === null) {
    return "–";
  }
  switch (unit as Unit) {
    case "count":
      return round(value, Math.abs(value) < 10 ? 1 : 0);
    case "share":
      // Small differences matter near 0 % and 100 %.
      return `${round(100 * value, value < 0.1 || (value > 0.98 && value < 1) ? 2 : 1)} %`;
    case "seconds":
      return time(value);
    case "offset-seconds":
      return signed(value, time(Math.abs(value)));
    case "per-second":
      return `${round(value, value < 10 ? 1 : 0)}/s`;
    case "factor":
      return `${round(value, 1)}×`;
    case "rate":
      return signed(value, rate(Math.abs(value)));
    default:
      return value.toLocaleString("en", {
        maximumFractionDigits: 3,
        maximumSignificantDigits: 4,
        roundingPriority: "morePrecision",
      });
  }
}

function signed(value: number, text: string): string {
  return /[1-9]/.test(text) ? `${value < 0 ? "−" : "+"}${text}` : text;
}

/** Formats clock drift in ppm, or in percent from 1 %. */
function rate(value: number): string {
  return value < 0.01 ? `${round(1e6 * value, 1)} ppm` : `${round(100 * value, 0)} %`;
}

function time(seconds: number): string {
  return seconds >= 1 && seconds < 60 ? `${round(seconds, 1)}s` : duration(seconds);
}
