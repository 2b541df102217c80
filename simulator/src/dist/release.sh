#!/usr/bin/env bash
# Derives one archive per platform from the given archive, and writes a .sha256 file for each.
# The results are beside it, and depend only on its contents. Needs GNU tar, zip, unzip and jq.
set -euo pipefail
export LC_ALL=C TZ=UTC
umask 022

archive=$(realpath "${1:?usage: release.sh simulator/target/skew-VERSION.tar.gz}")
name=$(basename "$archive" .tar.gz)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "${archive%/*}"

checksum() { sha256sum "$1" | tee "$1.sha256"; }
checksum "$name.tar.gz"

home=$scratch/$name
tar -xzpf "$archive" -C "$scratch"
duckdb=$(echo "$home"/libexec/lib/duckdb_jdbc-*.jar)
mv "$duckdb" "$scratch/duckdb.jar"

# The hashes of the published jar do not hold for the reduced one.
jq '(.components[] | select(.name == "duckdb_jdbc")) |=
  (del(.hashes) | .pedigree.notes = "The native libraries of other platforms were removed.")' \
  "$home/sbom.cdx.json" >"$scratch/sbom"
mv "$scratch/sbom" "$home/sbom.cdx.json"

natives=$(unzip -Z1 "$scratch/duckdb.jar" 'libduckdb_java.so_*')
for native in $natives; do
  platform=${native#*.so_}
  target=$name-${platform//_/-}.tar.gz
  cp "$scratch/duckdb.jar" "$duckdb"
  grep -vxF "$native" <<<"$natives" | xargs zip -qd "$duckdb"
  tar -c -C "$scratch" --format=gnu --sort=name --mtime="$home/LICENSE" \
    --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX,a-s "$name" | gzip -n >"$target"
  checksum "$target"
done
