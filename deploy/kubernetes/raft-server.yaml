# Three members of raft-server.jar with mutual TLS; see docs/operate/deployment.md.
apiVersion: v1
kind: Service
metadata:
  name: raft-members
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: raft}
  ports:
    - {name: raft, port: 7001}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: raft
data:
  # A pod that has moved has another IP address, so Java keeps names, and failed lookups, for a second only.
  dns.security: |
    networkaddress.cache.ttl=1
    networkaddress.cache.negative.ttl=1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raft
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: raft}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raft
spec:
  serviceName: raft-members
  replicas: 3
  # One pod alone never gets ready.
  podManagementPolicy: Parallel
  # With that policy, a rolling update stops a second member while one is down. So update.sh replaces the pods.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: raft}
  template:
    metadata:
      labels: {app: raft}
    spec:
      automountServiceAccountToken: false
      # At SIGTERM, a leader hands over before it stops.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      # Two members never share a machine. If there are several zones, they are spread over them.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: raft}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: raft}
      containers:
        - name: raft
          image: raft-server:0.7.0
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            # Kubernetes copies this label from the node to the pod, by default since 1.35. Otherwise it is empty.
            - name: ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            # For pods without that label: the zones of their volumes, such as "raft-0=a raft-1=b raft-2=c".
            - {name: POD_ZONES, value: ""}
            # Further options, such as --hosting.
            - {name: OPTIONS, value: ""}
          # The first three pods bootstrap the cluster, if all of them are empty; later ones wait to be added.
          command:
            - sh
            - -c
            - |
              peers=raft-0=raft-0.raft-members:7001
              peers=$peers,raft-1=raft-1.raft-members:7001
              peers=$peers,raft-2=raft-2.raft-members:7001
              [ "${POD##*-}" -lt 3 ] || { join=--join; peers=$peers,$POD=$POD.raft-members:7001; }
              for pair in $POD_ZONES; do [ "${pair%%=*}" != "$POD" ] || ZONE=${ZONE:-${pair#*=}}; done
              # A label may have dots and 63 characters, but a zone has no dots and at most 48.
              ZONE=`printf %s "$ZONE" | tr . _ | tail -c 48 | sed 's/^[_-]*//'`
              case "$OPTIONS" in
                *--zone*) ;;
                *--hosting*) zone=${ZONE:+--zone=$ZONE}; [ -n "$zone" ] || echo "$POD has no zone: set POD_ZONES" >&2 ;;
              esac
              exec java -Djava.security.properties=/etc/raft/dns.security -jar /opt/raft/raft-server.jar node \
                --node "$POD" --listen 0.0.0.0:7001 --http 0.0.0.0:8080 --members "$peers" $join --strict-bootstrap \
                --readmit-empty-members --directory /var/lib/raft/data --tls "/etc/raft/$POD" --admin admin \
                --max-queue-time 1s $zone $OPTIONS
          ports:
            - {name: raft, containerPort: 7001}
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            periodSeconds: 2
          lifecycle:
            # The service stops sending requests meanwhile.
            preStop:
              exec:
                command: [sleep, "3"]
          # Half of this is heap, which holds the recipes' quota. Raise both together.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/raft}
            - {name: config, mountPath: /etc/raft, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: config
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: raft}
              - secret:
                  name: raft-0
                  items:
                    - {key: tls.crt, path: raft-0/cert.pem}
                    - {key: tls.key, path: raft-0/key.pem}
                    - {key: ca.crt, path: raft-0/ca.pem}
              - secret:
                  name: raft-1
                  items:
                    - {key: tls.crt, path: raft-1/cert.pem}
                    - {key: tls.key, path: raft-1/key.pem}
                    - {key: ca.crt, path: raft-1/ca.pem}
              - secret:
                  name: raft-2
                  items:
                    - {key: tls.crt, path: raft-2/cert.pem}
                    - {key: tls.key, path: raft-2/key.pem}
                    - {key: ca.crt, path: raft-2/ca.pem}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
