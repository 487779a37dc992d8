# Certificates for raft-server.yaml, from a CA of their own; see docs/operate/deployment.md.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: raft-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: raft-ca
spec:
  isCA: true
  commonName: raft-ca
  secretName: raft-ca
  duration: 87600h
  # With a new key, members would refuse each other's certificates.
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
  issuerRef: {name: raft-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: raft-ca
spec:
  ca: {secretName: raft-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: raft-0
spec:
  secretName: raft-0
  commonName: raft-0
  uris: ["urn:raft:recipes:raft-0"]
  dnsNames: [raft-0.raft-members, raft-members]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA}
  issuerRef: {name: raft-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: raft-1
spec:
  secretName: raft-1
  commonName: raft-1
  uris: ["urn:raft:recipes:raft-1"]
  dnsNames: [raft-1.raft-members, raft-members]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA}
  issuerRef: {name: raft-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: raft-2
spec:
  secretName: raft-2
  commonName: raft-2
  uris: ["urn:raft:recipes:raft-2"]
  dnsNames: [raft-2.raft-members, raft-members]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA}
  issuerRef: {name: raft-ca}
---
# A client, whose name is its common name. Give each application a certificate like this one.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: raft-admin
spec:
  secretName: raft-admin
  commonName: admin
  usages: [digital signature, client auth]
  privateKey: {algorithm: ECDSA}
  issuerRef: {name: raft-ca}
