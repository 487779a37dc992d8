# Three members with mutual TLS; see docs/operate/deployment.md.
apiVersion: v1
kind: Service
metadata:
  name: counter-members
spec:
  clusterIP: None
  # Members have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: counter}
  ports:
    - {name: raft, port: 7001}
---
apiVersion: v1
kind: Service
metadata:
  name: counter
spec:
  selector: {app: counter}
  ports:
    - {name: http, port: 8080}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: counter
data:
  # A pod that has moved has another IP address, so Java keeps names, and failed lookups, for a second only.
  dns.security: |
    networkaddress.cache.ttl=1
    networkaddress.cache.negative.ttl=1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: counter
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: counter}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: counter
spec:
  serviceName: counter-members
  replicas: 3
  # One pod alone never gets ready.
  podManagementPolicy: Parallel
  # With that policy, a rolling update stops a second member while one is down. So update.sh replaces the pods.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: counter}
  template:
    metadata:
      labels: {app: counter}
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
                matchLabels: {app: counter}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: counter}
      containers:
        - name: counter
          image: counter:0.7.0
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          # The first three pods bootstrap the cluster, if all of them are empty; later ones wait to be added.
          command:
            - sh
            - -c
            - |
              peers=counter-0=counter-0.counter-members:7001
              peers=$peers,counter-1=counter-1.counter-members:7001
              peers=$peers,counter-2=counter-2.counter-members:7001
              [ "${POD##*-}" -lt 3 ] || { join=--join; peers=$peers,$POD=$POD.counter-members:7001; }
              exec java -Djava.security.properties=/etc/counter/dns.security -jar /opt/counter/counter.jar node \
                --node "$POD" --listen 0.0.0.0:7001 --http 0.0.0.0:8080 --members "$peers" $join --strict-bootstrap \
                --readmit-empty-members --directory /var/lib/counter/data --tls "/etc/counter/$POD" --admin admin \
                --max-queue-time 1s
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
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/counter}
            - {name: config, mountPath: /etc/counter, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: config
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: counter}
              - secret:
                  name: counter-0
                  items:
                    - {key: cert.pem, path: counter-0/cert.pem}
                    - {key: key.pem, path: counter-0/key.pem}
                    - {key: ca.pem, path: counter-0/ca.pem}
              - secret:
                  name: counter-1
                  items:
                    - {key: cert.pem, path: counter-1/cert.pem}
                    - {key: key.pem, path: counter-1/key.pem}
                    - {key: ca.pem, path: counter-1/ca.pem}
              - secret:
                  name: counter-2
                  items:
                    - {key: cert.pem, path: counter-2/cert.pem}
                    - {key: key.pem, path: counter-2/key.pem}
                    - {key: ca.pem, path: counter-2/ca.pem}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
