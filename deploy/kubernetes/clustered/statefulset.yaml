# Three pods of a clustered Vert.x application whose maps and counters survive a full restart.
# See the Kubernetes page of the manual. Create the event bus certificates as that page says,
# store them with a new cluster key, and apply the manifest:
#   kubectl create secret generic orders-gossip \
#     --from-file=secrets/node.crt --from-file=secrets/node.key --from-file=secrets/ca.crt \
#     --from-literal=keyring="[\"$(java -jar target/gossip.jar keygen)\"]"
#   kubectl apply --server-side -f deploy/kubernetes/clustered/statefulset.yaml
# Use --server-side: client-side apply mishandles changes to a port that has both TCP and UDP entries.
# After the first deployment, and after restoring a snapshot, set "dataId" in the config map. A pod
# with an empty volume then waits for the existing data instead of starting without it.
# A change to the pod template takes effect when you run "rollout.sh orders", which is next to this file.
# Before you reduce replicas, run "gossip decommission" on each pod that will be removed.
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders
  labels: {app.kubernetes.io/name: orders}
data:
  # The dashboard needs vertx-web, and its /metrics needs micrometer-registry-prometheus. It listens on
  # IPv4 and IPv6. Only health checks and /metrics are public. The rest needs the owner token, a file in the pod.
  # A new cluster is not ready until expectNodes pods run. Keep it at the smallest usual number of replicas.
  cluster.json: |
    {
      "gossip": {
        "seeds": ["orders-cluster:7946"],
        "keyring": "/etc/gossip/keyring",
        "tags": {"zone": "${ZONE:-}", "host": "${HOST:-}"},
        "storage": false
      },
      "eventBus": {
        "tlsCertificate": "/etc/gossip/node.crt",
        "tlsKey": "/etc/gossip/node.key",
        "tlsAuthorities": "/etc/gossip/ca.crt"
      },
      "sharedData": "disk",
      "dataDirectory": "/var/lib/orders/raft",
      "maxDataBytes": 536870912,
      "expectNodes": 3,
      "web": {"host": "0.0.0.0", "port": 8081}
    }
---
# Seed discovery. Includes pods that are not ready, because no pod is ready until a quorum has formed.
apiVersion: v1
kind: Service
metadata:
  name: orders-cluster
  labels: {app.kubernetes.io/name: orders}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: orders}
  ports:
    - {name: gossip-tcp, port: 7946, targetPort: gossip-tcp, protocol: TCP, appProtocol: tcp}
    - {name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP, appProtocol: udp}
    - {name: eventbus, port: 15701, targetPort: eventbus, protocol: TCP, appProtocol: tcp}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  labels: {app.kubernetes.io/name: orders}
spec:
  serviceName: orders-cluster
  replicas: 3
  # With OrderedReady, the first pod would wait for a quorum and the others would never start.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and would stop a voter while another one is down.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app.kubernetes.io/name: orders}
  template:
    metadata:
      labels: {app.kubernetes.io/name: orders}
    spec:
      # Keeps Kubernetes from setting variables such as GOSSIP_PORT.
      enableServiceLinks: false
      # The application closes Vert.x on SIGTERM. The node keeps its seat in the Raft group.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        # Lets the node create its directory on a new volume, and read the keyring.
        fsGroup: 10001
        # The default policy would make the owner-only files group-writable on every start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Two voters in one zone or on one host would lose the quorum together.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: orders}
      # A second spread constraint would have no effect on hosts without a zone label.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: orders}
      containers:
        - name: orders
          image: orders
          env:
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -Dvertx.gossip.config=/etc/vertx/cluster.json -XX:MaxRAMPercentage=50 --enable-native-access=ALL-UNNAMED
                -Dvertx.eventBus.options.port=15701
                -Dorg.slf4j.simpleLogger.log.io.microraft=error
            # Append no port: an IPv6 address would then need brackets.
            - name: GOSSIP_ADVERTISE
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            # Kubernetes 1.35 and later set this label. See "Zones" on the Kubernetes page of the manual.
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: HOST
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
          ports:
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            # Call EventBusOptions.setPort(15701), unless the Vert.x launcher starts the application.
            - {name: eventbus, containerPort: 15701, protocol: TCP}
            - {name: http, containerPort: 8080, protocol: TCP}
            - {name: metrics, containerPort: 8081, protocol: TCP}
          # Serve GossipClusterManager.ready() here, so that an update waits until the pod has caught up.
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          # The heap is half of the limit, and maxDataBytes is half of the heap.
          resources:
            requests: {cpu: 250m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/orders}
            - {name: config, mountPath: /etc/vertx, readOnly: true}
            - {name: keyring, mountPath: /etc/gossip, readOnly: true}
      volumes:
        - name: config
          configMap: {name: orders}
        - name: keyring
          secret: {secretName: orders-gossip, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {app.kubernetes.io/name: orders}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          # At least three times maxDataBytes.
          requests: {storage: 2Gi}
---
# An agent that is ready only while a voter can stop without costing the quorum. It uses up the
# disruption budget when a voter runs but cannot write or is cut off, while that pod stays in service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders-guard
  labels: {app.kubernetes.io/name: orders-guard}
spec:
  replicas: 1
  # A second guard would add to the budget.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: orders-guard}
  template:
    metadata:
      labels: {app.kubernetes.io/name: orders-guard}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: guard
          image: vertx-gossip
          imagePullPolicy: IfNotPresent
          args:
            - agent
            - --name=orders-guard
            - --join=orders-cluster:7946
            - --keyring=/etc/gossip/keyring
            - --db=none
            - --web=127.0.0.1:8080
          env:
            - name: GOSSIP_ADVERTISE
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          readinessProbe:
            exec:
              command: [wget, -q, -O, /dev/null, "http://127.0.0.1:8080/health/redundancy"]
            periodSeconds: 2
            timeoutSeconds: 6
            failureThreshold: 1
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 384Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: keyring, mountPath: /etc/gossip, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: keyring
          secret: {secretName: orders-gossip, defaultMode: 0440}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
---
# A ready pod can be evicted only while all pods and the guard are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
  labels: {app.kubernetes.io/name: orders}
spec:
  maxUnavailable: 1
  # A pod that is down also makes the guard unready, and could otherwise never be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [orders, orders-guard]}
---
# For deploy/prometheus/kubernetes.yml. Includes pods that are not ready, which is when their metrics matter most.
apiVersion: v1
kind: Service
metadata:
  name: orders-metrics
  labels: {app.kubernetes.io/name: orders}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: orders}
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP, appProtocol: http}
---
# The gossip and event bus ports accept only the members. Under "from", add any other workload or host that joins.
# All other ports accept every client, even if another policy denies that, so narrow the second rule as needed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
  labels: {app.kubernetes.io/name: orders}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [orders, orders-guard]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [orders, orders-guard]}
      ports:
        - {port: 7946, protocol: TCP}
        - {port: 7946, protocol: UDP}
        - {port: 15701, protocol: TCP}
    - ports:
        # Also listed singly, because some network plugins ignore endPort.
        - {port: 8080, protocol: TCP}
        - {port: 8081, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: TCP}
        - {port: 7947, endPort: 15700, protocol: TCP}
        - {port: 15702, endPort: 65535, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: UDP}
        - {port: 7947, endPort: 65535, protocol: UDP}
