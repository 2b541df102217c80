import { Button } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useSearchParams } from "wouter";
import { ask } from "../../api/client";
import type { Problem } from "../../api/problem";
import { tokenFor } from "../../state/tokens";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import { Why } from "../../widgets/why";
import { Price } from "./price";
import styles from "./team.module.css";

const SEEDS = 10;

/** Decisions that trade truth for speed, and what one of them costs: `?debt=` says which. */
export function Ledger() {
  const [search, setSearch] = useSearchParams();
  const debt = search.get("debt");
  const { data } = useQuery({
    queryKey: ["decisions"],
    queryFn: () => ask("/api/debts", { token: tokenFor("server") }),
    staleTime: Infinity,
  });
  const price = useMutation<{ id: string }, Problem, string>({
    mutationFn: (decision) =>
      ask("/api/debts", { body: { decision, lastSeed: SEEDS }, token: tokenFor("server") }, "post"),
    onSuccess: ({ id }) => {
      setSearch({ debt: id });
    },
  });
  return (
    <Panel
      title="Truth Debt Ledger"
      flush
      side={
        <Why about="Truth Debt Ledger">
          Truth debt is the ongoing cost of a design decision that trades consistency for speed.
          Skew runs the same workload and seeds with and without the decision and prices the
          difference.
        </Why>
      }
    >
      <ul>
        {data?.decisions.map(({ name, decision, principal }) => (
          <li key={name} className={styles.decision}>
            <div>
              <p>{decision}</p>
              <p className={styles.small}>{principal !== "" && `Benefit: ${principal}`}</p>
            </div>
            <Button
              size="xs"
              variant="default"
              loading={price.isPending && price.variables === name}
              aria-label={`Estimate cost: ${decision}`}
              onClick={() => {
                price.mutate(name);
              }}
            >
              Estimate cost
            </Button>
          </li>
        ))}
      </ul>
      {price.error && <Trouble problem={price.error} />}
      {debt === null ? (
        <p className={styles.hint}>
          Select a decision to estimate its daily cost and when its budget runs out. For your own
          decisions, run <code>skew debt FILE</code>
        </p>
      ) : (
        <Price key={debt} id={debt} />
      )}
    </Panel>
  );
}
