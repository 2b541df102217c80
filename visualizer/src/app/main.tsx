import "@mantine/core/styles.css";
import "./page.css";
import { MantineProvider } from "@mantine/core";
import { QueryCache, QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Router } from "wouter";
import { Problem } from "../api/problem";
import { followSignIns, takeTokenFromUrl } from "../api/tokens";
import { basePath, enterBasePath } from "../base/base-path";
import { styleNonce } from "../base/style-nonce";
import { listenToKeys } from "../state/keys";
import { IDENTITY_KEY } from "../state/me";
import { App } from "./app";
import { theme } from "./theme";
import { loadTypefaces } from "./typefaces";

enterBasePath();
takeTokenFromUrl();
followSignIns();
listenToKeys();

const queries: QueryClient = new QueryClient({
  queryCache: new QueryCache({
    onError: (error) => {
      // The token may have been revoked, or the role changed.
      if (error instanceof Problem && [401, 403].includes(error.status)) {
        void queries.invalidateQueries({ queryKey: IDENTITY_KEY }, { cancelRefetch: false });
      }
    },
  }),
  defaultOptions: {
    // A local server works offline, and polling makes retries unnecessary.
    queries: { networkMode: "always", retry: false, staleTime: 500 },
    mutations: { networkMode: "always" },
  },
});

function render(): void {
  const root = document.getElementById("root");
  if (root) {
    createRoot(root).render(
      <StrictMode>
        <MantineProvider theme={theme} defaultColorScheme="auto" getStyleNonce={styleNonce}>
          <QueryClientProvider client={queries}>
            <Router base={basePath()}>
              <App />
            </Router>
          </QueryClientProvider>
        </MantineProvider>
      </StrictMode>,
    );
  }
}

// A top-level await would make the bundler split the first script into dozens of files.
void loadTypefaces().then(render);
