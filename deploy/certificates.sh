#!/bin/sh
# Creates a CA, and certificates for the members of compose.yaml and a client, in the directory tls beside this script.
set -eu
cd "$(dirname "$0")"
# This fails if the directory exists, so that a cluster's CA is never replaced.
mkdir -m 700 tls
cd tls

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=synod -keyout ca.key -out ca.pem

issue() { # arguments: common name, extended key usage
  printf 'basicConstraints=CA:FALSE\nauthorityKeyIdentifier=keyid\nextendedKeyUsage=%s\nsubjectAltName=DNS:%s\n' "$2" "$1" > "$1.ext"
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout "$1.key" |
    openssl x509 -req -CA ca.pem -CAkey ca.key -CAcreateserial -days 365 -out "$1.pem" -extfile "$1.ext"
  # The container's user must read the files that are mounted. On this machine, the directory's mode protects them.
  chmod 644 ca.pem "$1.pem" "$1.key"
}
for id in a1 a2 a3; do issue "$id" serverAuth,clientAuth; done
issue client clientAuth
