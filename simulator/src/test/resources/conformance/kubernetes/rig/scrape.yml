# Only commands are compared.
