/** A failed request (RFC 9457). */
export class Problem extends Error {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number;

  readonly problems: readonly string[];

  constructor(status: number, detail: string, problems: readonly string[] = []) {
    super(detail);
    this.name = "Problem";
    this.status = status;
    this.problems = problems;
  }
}

/** Parses an error response, falling back to its status text. */
export async function problemOf(response: Response): Promise<Problem> {
  const text = await response.text();
  try {
    // The Prometheus API uses `error` instead of `detail`.
    const { detail, error, problems } = JSON.parse(text) as {
      detail?: string;
      error?: string;
      problems?: string[];
    };
    return new Problem(response.status, detail ?? error ?? response.statusText, problems);
  } catch {
    return new Problem(response.status, response.statusText || `status ${response.status}`);
  }
}
