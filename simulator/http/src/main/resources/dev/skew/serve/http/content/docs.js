// All URLs are relative to the page, so that it works behind a path prefix.
const spec = await (await fetch("openapi.json")).json();
spec.servers = [{ url: new URL(".", location.href).href }];
spec.externalDocs = { description: "OpenAPI document", url: new URL("openapi.json", location.href).href };

// Swagger UI ignores x-displayName, and shows only a padlock for the tokens of an operation.
const labels = new Map(spec.tags.map((tag) => [tag.name, tag["x-displayName"] ?? tag.name]));
spec.tags = spec.tags.map((tag) => ({ ...tag, name: labels.get(tag.name) }));
for (const operation of Object.values(spec.paths).flatMap(Object.values).filter((each) => each.tags)) {
  const tokens = operation.security.flatMap(Object.keys).join(" or ") || "none";
  operation.tags = operation.tags.map((name) => labels.get(name));
  operation.description = `${operation.description ?? ""}\n\n**Token:** ${tokens}`;
}

// The groups start closed. Of 150 rows or more, Swagger UI renders only those on screen, which a browser cannot search.
SwaggerUIBundle({ spec, dom_id: "#reference", deepLinking: true, docExpansion: "none", validatorUrl: null });
