import { Button, PasswordInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { keepToken } from "../state/tokens";
import styles from "./token-form.module.css";

/** Asks for a token; everything is asked for again with it. */
export function TokenForm(props: { holder: Parameters<typeof keepToken>[0] }) {
  const [token, setToken] = useState("");
  const queries = useQueryClient();
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        keepToken(props.holder, token.trim());
        void queries.invalidateQueries();
      }}
    >
      <PasswordInput
        size="xs"
        aria-label="Token"
        placeholder="Token"
        autoComplete="off"
        value={token}
        onChange={(event) => {
          setToken(event.currentTarget.value);
        }}
      />
      <Button size="xs" type="submit" disabled={token.trim() === ""}>
        Sign in
      </Button>
    </form>
  );
}
