import type { Problem } from "../../api/problem";
import { duration, speed, stopwatch } from "../../base/time";
import { type ClockReading, virtualTime } from "../../state/clock";

export function stateText(reading: ClockReading, nowMillis: number): string {
  const time = stopwatch(virtualTime(reading, nowMillis), 0);
  switch (reading.state) {
    case "running":
      return `${time} at ${speed(reading.speed)}`;
    case "paused":
      return `${time}, paused`;
    case "rushing":
      return `${time}, fast-forwarding`;
    case "over":
      return `ended at ${time}`;
  }
}

export function errorText({ status }: Problem): string {
  switch (status) {
    case 0:
      return "server unreachable";
    case 401:
      return "token required";
    case 404:
      return "deleted";
    case 409:
      return "cannot be opened";
    case 503:
      return "restoring…";
    default:
      return "failed";
  }
}

/** Formats an age in its largest unit. */
export function age(created: string, nowMillis: number): string {
  const seconds = (performance.timeOrigin + nowMillis - Date.parse(created)) / 1000;
  return seconds < 60 ? "created just now" : `created ${duration(seconds).split(" ")[0] ?? ""} ago`;
}
