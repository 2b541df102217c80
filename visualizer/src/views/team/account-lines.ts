import type { Schema } from "../../api/client";

type Account = Schema<"Account">;

export interface Line {
  readonly name: string;
  readonly without: string;
  readonly with: string;
}

/** A mean with its confidence interval: `215 [74, 356]`. */
export function estimate({ mean, low, high }: Schema<"Estimate">): string {
  const text = (value: number) =>
    value.toLocaleString("en", { maximumFractionDigits: Math.abs(mean) < 10 ? 2 : 0 });
  return low === high ? text(mean) : `${text(mean)} [${text(low)}, ${text(high)}]`;
}

function exhaustionDate({ mean, low, high }: Account["bankruptcy"]): string {
  const text = (day: string | null) => day ?? "never";
  return low === high ? text(mean) : `${text(mean)} [${text(low)}, ${text(high)}]`;
}

/** Rows that compare the accounts with and without the decision. */
export function lines(ledger: Schema<"Ledger">): Line[] {
  const line = (name: string, format: (account: Account) => string): Line => ({
    name,
    without: format(ledger.without),
    with: format(ledger.with),
  });
  return [
    line("conflicts per day", (account) => estimate(account.conflicts)),
    line("manual fixes per day", (account) => estimate(account.manualFixes)),
    line("lost updates per day", (account) => estimate(account.lostUpdates)),
    line("lost writes per day", (account) => estimate(account.lostWrites)),
    line("cost per day", (account) => estimate(account.dailyCost)),
    line(`debt after ${ledger.after}`, (account) => estimate(account.totalDebt)),
    line("budget exhausted", (account) => exhaustionDate(account.bankruptcy)),
  ];
}
