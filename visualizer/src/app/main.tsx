import "@mantine/core/styles.css";
import "./page.css";
import { MantineProvider } from "@mantine/core";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { styleNonce } from "../base/style-nonce";
import { listenToKeys } from "../state/keys";
import { takeTokenFromUrl } from "../state/tokens";
import { App } from "./app";
import { theme } from "./theme";

takeTokenFromUrl();
listenToKeys();

const queries = new QueryClient({
  defaultOptions: {
    // A local server works offline, and polling makes retries unnecessary.
    queries: { networkMode: "always", retry: false, staleTime: 500 },
    mutations: { networkMode: "always" },
  },
});

const root = document.getElementById("root");
if (root) {
  createRoot(root).render(
    <StrictMode>
      <MantineProvider theme={theme} defaultColorScheme="auto" getStyleNonce={styleNonce}>
        <QueryClientProvider client={queries}>
          <App />
        </QueryClientProvider>
      </MantineProvider>
    </StrictMode>,
  );
}
