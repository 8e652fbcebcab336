# Three pods of an application that calls Gossip.start: that of "Going to production" in the manual.
# Its image has conf/member/vertx-gossip.yaml on the class path, and the variables below complete that file.
# Create the cluster key and the dashboard's password once, then apply the manifest:
#   kubectl create secret generic storefront-gossip --from-literal=key="$(java -jar target/gossip.jar keygen)" \
#     --from-literal=logins="user.admin=$(java -jar target/gossip.jar keygen)"
#   kubectl apply --server-side -f deploy/kubernetes/member/storefront.yaml
# Use --server-side: client-side apply mishandles changes to a port that has both TCP and UDP entries.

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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: storefront}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  serviceName: storefront-cluster
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: storefront}
  template:
    metadata:
      labels: {app.kubernetes.io/name: storefront}
    spec:
      # Keeps Kubernetes from setting variables such as GOSSIP_PORT.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # The launcher closes Vert.x on SIGTERM, and the member leaves.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        # Lets the member create its directory on a new volume.
        fsGroup: 10001
        # The default policy would give the group access to the keyring on every start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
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
            # kubectl port-forward connects to the pod's loopback address.
            - name: HTTP_HOST
              value: 0.0.0.0
            - name: LOGINS
              value: /etc/storefront/logins
            # Kubernetes 1.35 and later set this label. See "Zones" on the Kubernetes page of the manual.
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: GOSSIP_TAGS
              value: zone=$(ZONE)
          ports:
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: http, containerPort: 8080, protocol: TCP}
            - {name: metrics, containerPort: 8081, protocol: TCP}
          # The port opens last, after the application's server, the store and the peer.
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /health/ready, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 3
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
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
  # storageClassName to another class, or set storage.kind to file.
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {app.kubernetes.io/name: storefront}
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
  name: storefront
  labels: {app.kubernetes.io/name: storefront}
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [storefront]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [storefront]}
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
