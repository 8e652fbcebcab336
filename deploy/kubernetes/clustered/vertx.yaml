# Three pods of a clustered Vert.x application. See the Kubernetes page of the manual.
# Create the event bus certificates as that page says,
# store them with a new cluster key, and apply the manifest:
#   kubectl create secret generic shop-gossip \
#     --from-file=secrets/node.crt --from-file=secrets/node.key --from-file=secrets/ca.crt \
#     --from-literal=keyring="[\"$(java -jar target/gossip.jar keygen)\"]"
#   kubectl apply --server-side -f deploy/kubernetes/clustered/vertx.yaml
# Use --server-side: client-side apply mishandles changes to a port that has both TCP and UDP entries.
# The application calls Vertx.clusteredVertx(...) or constructs GossipClusterManager() without options.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
  labels: {app.kubernetes.io/name: shop}
data:
  # The dashboard needs vertx-web, and its /metrics needs micrometer-registry-prometheus. It listens on
  # IPv4 and IPv6. Only health checks and /metrics are public. The rest needs the owner token, a file in the pod.
  # A new cluster is not ready until expectNodes pods run. Keep it at the smallest usual number of replicas.
  # With gossip.jar in the image, this command recovers from the loss of two pods:
  # kubectl exec deployment/shop -- java -jar gossip.jar recover --web 127.0.0.1:8081
  cluster.json: |
    {
      "gossip": {
        "seeds": ["shop-cluster:7946"],
        "keyring": "/etc/gossip/keyring",
        "tags": {"zone": "${ZONE:-}", "host": "${HOST:-}"},
        "storage": false
      },
      "eventBus": {
        "tlsCertificate": "/etc/gossip/node.crt",
        "tlsKey": "/etc/gossip/node.key",
        "tlsAuthorities": "/etc/gossip/ca.crt"
      },
      "sharedData": "memory",
      "maxDataBytes": 536870912,
      "expectNodes": 3,
      "web": {"host": "0.0.0.0", "port": 8081}
    }
---
# Seed discovery. Includes pods that are not ready, because pods must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: shop-cluster
  labels: {app.kubernetes.io/name: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: shop}
  ports:
    - {name: gossip-tcp, port: 7946, targetPort: gossip-tcp, protocol: TCP, appProtocol: tcp}
    - {name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP, appProtocol: udp}
    - {name: eventbus, port: 15701, targetPort: eventbus, protocol: TCP, appProtocol: tcp}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels: {app.kubernetes.io/name: shop}
spec:
  replicas: 3
  minReadySeconds: 5
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app.kubernetes.io/name: shop}
  template:
    metadata:
      labels: {app.kubernetes.io/name: shop}
    spec:
      # Keeps Kubernetes from setting variables such as GOSSIP_PORT.
      enableServiceLinks: false
      # The application closes Vert.x on SIGTERM. Keep this above handoverMillis (20 s by default).
      terminationGracePeriodSeconds: 30
      securityContext:
        # Lets any user of the image read the keyring.
        fsGroup: 10001
      # Two voters in one zone or on one host would lose the quorum together.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: shop}
          # Spreads each revision by itself, so that a rollout also ends with one pod per zone.
          matchLabelKeys: [pod-template-hash]
      # A second spread constraint would have no effect on hosts without a zone label.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: shop}
      containers:
        - name: shop
          image: shop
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
          # Serve GossipClusterManager.ready() here, so that a rollout stops an old pod only when it is safe.
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          # The heap is half of the limit, and maxDataBytes is half of the heap.
          resources:
            requests: {cpu: 250m, memory: 2Gi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: config, mountPath: /etc/vertx, readOnly: true}
            - {name: keyring, mountPath: /etc/gossip, readOnly: true}
      volumes:
        - name: config
          configMap: {name: shop}
        - name: keyring
          secret: {secretName: shop-gossip, defaultMode: 0440}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  labels: {app.kubernetes.io/name: shop}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: shop}
---
# For deploy/prometheus/kubernetes.yml. Includes pods that are not ready, which is when their metrics matter most.
apiVersion: v1
kind: Service
metadata:
  name: shop-metrics
  labels: {app.kubernetes.io/name: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: shop}
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP, appProtocol: http}
---
# The gossip and event bus ports accept only the members. Under "from", add any other workload or host that joins.
# All other ports accept every client, even if another policy denies that, so narrow the second rule as needed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
  labels: {app.kubernetes.io/name: shop}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [shop]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [shop]}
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
