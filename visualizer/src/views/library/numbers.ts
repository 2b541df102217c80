/** As the server has it. */
const MOST_SPEED = 1e6;
const MOST_SEEDS = 100_000;

/** What is wrong with a seed that somebody types. */
export function wrongSeed(text: string): string | undefined {
  return /^-?\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text))
    ? undefined
    : "must be an integer";
}

/** What is wrong with a speed that somebody types. */
export function wrongSpeed(text: string): string | undefined {
  const speed = text.trim() === "" ? NaN : Number(text);
  if (Number.isNaN(speed)) {
    return "must be a number, such as 10";
  }
  return speed > 0 && speed <= MOST_SPEED ? undefined : "must be above 0 and at most 1,000,000";
}

/** What is wrong with the last seed of several. */
export function wrongLastSeed(first: string, last: string): string | undefined {
  const count = Number(last) - Number(first) + 1;
  if (wrongSeed(last) !== undefined || Number.isNaN(count)) {
    return wrongSeed(last);
  }
  if (count < 1) {
    return `must be at least ${first}`;
  }
  return count <= MOST_SEEDS ? undefined : "at most 100,000 seeds per sweep";
}
