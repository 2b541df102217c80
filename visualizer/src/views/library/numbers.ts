/** The server's limits. */
const MAX_SPEED = 1e6;
const MAX_SEEDS = 100_000;

export function seedError(text: string): string | undefined {
  return /^-?\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text))
    ? undefined
    : "must be an integer";
}

export function speedError(text: string): string | undefined {
  const speed = text.trim() === "" ? NaN : Number(text);
  if (Number.isNaN(speed)) {
    return "must be a number, such as 10";
  }
  return speed > 0 && speed <= MAX_SPEED ? undefined : "must be above 0 and at most 1,000,000";
}

export function lastSeedError(first: string, last: string): string | undefined {
  const count = Number(last) - Number(first) + 1;
  if (seedError(last) !== undefined || Number.isNaN(count)) {
    return seedError(last);
  }
  if (count < 1) {
    return `must be at least ${first}`;
  }
  return count <= MAX_SEEDS ? undefined : "at most 100,000 seeds per sweep";
}
