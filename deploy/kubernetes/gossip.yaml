# A three-member cluster. Create the cluster key once, then apply the manifest:
#   kubectl create secret generic gossip --from-literal=key="$(java -jar target/gossip.jar keygen)"
#   kubectl apply --server-side -f deploy/kubernetes
# Use --server-side: client-side apply mishandles changes to a port that has both TCP and UDP entries.
# agent.json is a copy of conf/kubernetes.json.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gossip
  labels: {app.kubernetes.io/name: gossip}
data:
  agent.json: |
    {
      "//": [
        "Used by deploy/kubernetes, which sets GOSSIP_NAME, GOSSIP_ADVERTISE and ZONE from the pod and the key from a Secret.",
        "join: the headless Service, which resolves to all pods, including those that are not ready.",
        "db: stored on the pod's volume, so that a restarted pod keeps its identity.",
        "web: listens on all interfaces for kubelet probes and Prometheus. All other data and all actions require the owner token."
      ],
      "profile": "lan",
      "bind": "0.0.0.0:7946",
      "join": ["gossip:7946"],
      "tags": {"role": "gossip", "zone": "${ZONE:-}"},
      "db": "/data/gossip.db",
      "web": "0.0.0.0:8080",
      "storage": {"historyDays": 7}
    }
---
# Seed discovery. Includes pods that are not ready, because a pod becomes ready only after it has joined.
apiVersion: v1
kind: Service
metadata:
  name: gossip
  labels: {app.kubernetes.io/name: gossip}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: gossip}
  ports:
    - {name: gossip-tcp, port: 7946, targetPort: gossip-tcp, protocol: TCP, appProtocol: tcp}
    - {name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP, appProtocol: udp}
---
# Serves the dashboard from any ready pod: kubectl port-forward service/gossip-web 8080
# The page asks for the owner token of the pod that serves it, and names the file in that pod.
apiVersion: v1
kind: Service
metadata:
  name: gossip-web
  labels: {app.kubernetes.io/name: gossip}
spec:
  selector: {app.kubernetes.io/name: gossip}
  ports:
    - {name: web, port: 8080, targetPort: web, protocol: TCP, appProtocol: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossip
  labels: {app.kubernetes.io/name: gossip}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: gossip}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gossip
  labels: {app.kubernetes.io/name: gossip}
spec:
  serviceName: gossip
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: gossip}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gossip}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      # Keeps Kubernetes from setting unused variables such as GOSSIP_PORT.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: gossip}
      # A second spread constraint would have no effect on hosts without a zone label.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: gossip}
      containers:
        - name: gossip
          image: vertx-gossip
          imagePullPolicy: IfNotPresent
          # The Secret provides the first key. The keyring on the volume keeps rotated keys.
          args: [agent, --config, /etc/gossip/agent.json, --keyring, /data/keyring]
          env:
            - name: GOSSIP_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # Append no port: an IPv6 address would then need brackets.
            - name: GOSSIP_ADVERTISE
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # Kubernetes 1.35 and later set this label. See "Zones" on the Kubernetes page of the manual.
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: GOSSIP_ENCRYPT
              valueFrom: {secretKeyRef: {name: gossip, key: key}}
          ports:
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: web, containerPort: 8080, protocol: TCP}
          startupProbe:
            httpGet: {path: /health/live, port: web}
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /health/live, port: web}
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /health/ready, port: web}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            # Leave the cluster while the pod's network is still available.
            preStop:
              exec:
                command: [java, -XX:TieredStopAtLevel=1, -jar, /app/gossip.jar, leave, --web, "127.0.0.1:8080"]
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 384Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /etc/gossip, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: gossip}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  # SQLite requires block storage. If the default storage class is NFS, EFS or Azure Files, set
  # storageClassName to another class, or set storage.kind to file.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 256Mi}
---
# The gossip port accepts only the members. Under "from", add any other workload or host that joins.
# All other ports accept every client, even if another policy denies that, so narrow the second rule as needed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip
  labels: {app.kubernetes.io/name: gossip}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [gossip]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [gossip]}
      ports:
        - {port: 7946, protocol: TCP}
        - {port: 7946, protocol: UDP}
    - ports:
        # Also listed singly, because some network plugins ignore endPort.
        - {port: 8080, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: TCP}
        - {port: 7947, endPort: 65535, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: UDP}
        - {port: 7947, endPort: 65535, protocol: UDP}
