import { useQuery } from "@tanstack/react-query";
import { type ApiResponse, callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { ErrorMessage } from "../../widgets/error-message";
import { Ledger } from "./ledger";
import { Maturity } from "./maturity";
import { Members } from "./members";
import styles from "./team.module.css";

/** The team's people, maturity score and truth debt. */
export default function TeamView() {
  const { data, error, refetch } = useQuery<ApiResponse<"/api/maturity">, Problem>({
    queryKey: ["maturity"],
    queryFn: () => callApi("/api/maturity"),
  });
  if (!data) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.team}>
      <title>Team · Skew</title>
      <h1 className="sr-only">Team</h1>
      <Members />
      <Maturity score={data} />
      <Ledger />
    </div>
  );
}
