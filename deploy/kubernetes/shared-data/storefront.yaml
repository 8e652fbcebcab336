# Three pods of an application that calls Gossip.start, with maps and counters that survive a full restart.
# Its image has MicroRaft and conf/shared-data/vertx-gossip.yaml on the class path. The variables below complete that file.
# Create the cluster key and the dashboard's password once, then apply the manifest:
#   kubectl create secret generic storefront-gossip --from-literal=key="$(java -jar target/gossip.jar keygen)" \
#     --from-literal=logins="user.admin=$(java -jar target/gossip.jar keygen)"
#   kubectl apply --server-side -f deploy/kubernetes/shared-data/storefront.yaml
# Use --server-side: client-side apply mishandles changes to a port that has both TCP and UDP entries.
# A change to the pod template takes effect when you run "deploy/kubernetes/clustered/rollout.sh storefront".
# Before you reduce replicas, run "gossip decommission" on each pod that will be removed.
# To replace member/storefront.yaml, first enlarge each volume claim to 1Gi. Then run the first of these commands,
# because a claim template cannot change, apply this manifest, run the second, and run the script.
# kubectl delete statefulset storefront --cascade=orphan
# kubectl delete pod storefront-2
# The second one is needed because the guard allows no eviction until a pod has shared data.

# Seed discovery. Includes pods that are not ready, because a pod becomes ready only after it has joined.
apiVersion: v1
kind: Service
metadata:
  name: storefront-cluster
  labels: {app.kubernetes.io/name: storefront}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: storefront}
  ports:
    - {name: gossip-tcp, port: 7946, targetPort: gossip-tcp, protocol: TCP, appProtocol: tcp}
    - {name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP, appProtocol: udp}
---
# The application's requests, which go only to ready pods. The dashboard is at http://storefront:8080/gossip/,
# or at http://localhost:8080/gossip/ after "kubectl port-forward service/storefront 8080". Log in as admin.
apiVersion: v1
kind: Service
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  selector: {app.kubernetes.io/name: storefront}
  ports:
    - {name: http, port: 8080, targetPort: http, protocol: TCP, appProtocol: http}
---
# For deploy/prometheus/kubernetes.yml. Includes pods that are not ready, which is when their metrics matter most.
apiVersion: v1
kind: Service
metadata:
  name: storefront-metrics
  labels: {app.kubernetes.io/name: storefront}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: storefront}
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP, appProtocol: http}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  serviceName: storefront-cluster
  replicas: 3
  # After a full restart, OrderedReady would let the first pod wait for a quorum and never start the others.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and would stop a voter while another one is down.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app.kubernetes.io/name: storefront}
  template:
    metadata:
      labels: {app.kubernetes.io/name: storefront}
    spec:
      # Keeps Kubernetes from setting variables such as GOSSIP_PORT.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # The launcher closes Vert.x on SIGTERM, and the member leaves. It keeps its seat in the Raft group.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        # Lets the member create its directory on a new volume.
        fsGroup: 10001
        # The default policy would give the group access to the keyring and the data on every start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Two voters in one zone or on one host would lose the quorum together.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: storefront}
      # A second spread constraint would have no effect on hosts without a zone label.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: storefront}
      containers:
        - name: storefront
          image: storefront
          imagePullPolicy: IfNotPresent
          env:
            - name: JAVA_TOOL_OPTIONS
              value: >-
                -XX:MaxRAMPercentage=50 --enable-native-access=ALL-UNNAMED
                -Dorg.slf4j.simpleLogger.log.io.microraft=error
            - name: NODE_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NODE_ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: SEEDS
              value: storefront-cluster:7946
            # The Secret provides the first key. The keyring on the volume keeps rotated keys.
            - name: CLUSTER_KEY
              valueFrom: {secretKeyRef: {name: storefront-gossip, key: key}}
            - name: DATA_DIR
              value: /var/lib/storefront/gossip
            # The smallest usual number of replicas. Leave it as it is when you scale out for a while.
            - name: REPLICAS
              value: "3"
            # Set it after the first deployment, and after restoring a snapshot. A pod with an empty volume
            # then waits for the existing data instead of starting without it.
            - name: DATA_ID
              value: ""
            # kubectl port-forward connects to the pod's loopback address.
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: LOGINS
              value: /etc/storefront/logins
            # Kubernetes 1.35 and later set this label. See "Zones" on the Kubernetes page of the manual.
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: HOST
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: GOSSIP_TAGS
              value: zone=$(ZONE),host=$(HOST)
          ports:
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: http, containerPort: 8080, protocol: TCP}
            - {name: metrics, containerPort: 8081, protocol: TCP}
          # The port opens after the application's server, and answers while the member loads the data and joins.
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 3
          # Once the Raft group exists, a new pod is ready only when it has caught up.
          readinessProbe:
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 3
          # The heap is half of the limit, and maxDataBytes is a quarter of the heap.
          resources:
            requests: {cpu: 250m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/storefront}
            - {name: tmp, mountPath: /tmp}
            - {name: logins, mountPath: /etc/storefront, readOnly: true}
      volumes:
        - name: logins
          secret:
            secretName: storefront-gossip
            items: [{key: logins, path: logins}]
            defaultMode: 0440
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  # SQLite requires block storage. If the default storage class is NFS, EFS or Azure Files, set
  # storageClassName to another class.
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {app.kubernetes.io/name: storefront}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          # Three times maxDataBytes, and room for the store.
          requests: {storage: 1Gi}
---
# An agent that is ready only while a voter can stop without costing the quorum. It uses up the
# disruption budget when a voter runs but cannot write or is cut off, while that pod stays in service.
# It is in the member list, so select the application's members by a tag when you distribute work.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront-guard
  labels: {app.kubernetes.io/name: storefront-guard}
spec:
  replicas: 1
  # A second guard would add to the budget.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: storefront-guard}
  template:
    metadata:
      labels: {app.kubernetes.io/name: storefront-guard}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: guard
          image: vertx-gossip
          imagePullPolicy: IfNotPresent
          args:
            - agent
            - --name=storefront-guard
            - --join=storefront-cluster:7946
            - --label=storefront
            - --db=none
            - --web=127.0.0.1:8080
          env:
            - name: GOSSIP_ADVERTISE
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: GOSSIP_ENCRYPT
              valueFrom: {secretKeyRef: {name: storefront-gossip, key: key}}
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
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
---
# A ready pod can be evicted only while all pods and the guard are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  maxUnavailable: 1
  # A pod that is down also makes the guard unready, and could otherwise never be evicted.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [storefront, storefront-guard]}
---
# The gossip port accepts only the members. Under "from", add any other workload or host that joins.
# All other ports accept every client, even if another policy denies that, so narrow the second rule as needed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [storefront, storefront-guard]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [storefront, storefront-guard]}
      ports:
        - {port: 7946, protocol: TCP}
        - {port: 7946, protocol: UDP}
    - ports:
        # Also listed singly, because some network plugins ignore endPort.
        - {port: 8080, protocol: TCP}
        - {port: 8081, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: TCP}
        - {port: 7947, endPort: 65535, protocol: TCP}
        - {port: 1, endPort: 7945, protocol: UDP}
        - {port: 7947, endPort: 65535, protocol: UDP}
