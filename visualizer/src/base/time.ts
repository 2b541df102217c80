/** Virtual seconds since the start of a sandbox. */
export type Seconds = number;

const pad = (value: number) => String(value).padStart(2, "0");

/** Formats a virtual time: `4:05.2`, `1:04:05.2`. */
export function stopwatch(at: Seconds, decimals = 1): string {
  const scale = 10 ** decimals;
  const whole = Math.floor(Math.abs(at) * scale + 1e-6);
  const seconds = Math.floor(whole / scale);
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor(seconds / 60) % 60;
  const fraction = decimals > 0 ? `.${String(whole % scale).padStart(decimals, "0")}` : "";
  const head = hours > 0 ? `${hours}:${pad(minutes)}` : String(minutes);
  return `${at < 0 ? "-" : ""}${head}:${pad(seconds % 60)}${fraction}`;
}

const UNITS: readonly (readonly [string, number])[] = [
  ["d", 86_400],
  ["h", 3600],
  ["m", 60],
  ["s", 1],
];

/** Formats a duration in at most two units: `8m`, `1h 30m`, `250ms`. */
export function duration(seconds: Seconds): string {
  if (seconds !== 0 && Math.abs(seconds) < 1) {
    const micros = Math.round(seconds * 1e6);
    return Math.abs(micros) < 1000 ? `${micros}µs` : `${Math.round(micros / 100) / 10}ms`;
  }
  const parts: string[] = [];
  let rest = Math.round(seconds);
  for (const [unit, size] of UNITS) {
    const count = Math.floor(rest / size);
    rest -= count * size;
    if (count > 0) {
      parts.push(`${count}${unit}`);
    }
  }
  return parts.slice(0, 2).join(" ") || "0s";
}

/** Formats a UTC timestamp: `2026-11-01 09:02:00`. */
export function date(iso: string): string {
  return iso.slice(0, 19).replace("T", " ");
}

/** Formats virtual seconds per second: `10×`, `0.1×`. */
export function speed(value: number): string {
  return `${Number(value.toPrecision(3)).toLocaleString("en", { maximumFractionDigits: 6 })}×`;
}
