# Three nodes that keep their data, for clients inside the cluster: kubectl apply -f nodes.yaml
#
# First create the secret quorate-tls, and afterwards run "quorate cluster init --target" once; see docs/containers.md.
# Do not apply this to nodes that run in plaintext: those with TLS cannot reach them. That page has the steps.
#
# To change the number of nodes later without downtime, keep the members in etcd; see docs/containers.md.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels: {app: quorate}
spec:
  # Gives each node the name that places its keys, such as quorate-0.quorate. Clients need the names of all members, ready or not.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: quorate}
  ports:
    - {name: grpc, port: 7000}
    - {name: metrics, port: 9464}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
spec:
  # With N = 3 and R = W = 2, keys lose their quorum if a second node is down.
  maxUnavailable: 1
  selector:
    matchLabels: {app: quorate}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels: {app: quorate}
spec:
  serviceName: quorate
  replicas: 3
  # No node is ready before the others are there.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: quorate}
  template:
    metadata:
      labels: {app: quorate}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9464"
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: quorate}
      containers:
        - name: node
          image: quorate:0.11.0
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          args:
            - node
            - --listen=0.0.0.0:7000
            - --advertise=$(POD).quorate:7000
            - --peers=quorate-0.quorate:7000,quorate-1.quorate:7000,quorate-2.quorate:7000
            - --data=/data/store
            - --metrics-listen=0.0.0.0:9464
            # Only clients with a certificate from this CA are served.
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            - --tls-client-ca=/tls/ca.crt
          ports:
            - {name: grpc, containerPort: 7000}
            - {name: metrics, containerPort: 9464}
          # After a crash, a node reads its log before it listens.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          # A pod returns at a new address. It counts as ready, and the next one may go, only when every client has found it.
          # minReadySeconds cannot do this: rollouts of Parallel pods and evictions ignore it. See docs/containers.md.
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            initialDelaySeconds: 65
            successThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: "1", memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
        # tls.crt, tls.key and ca.crt.
        - name: tls
          secret: {secretName: quorate-tls}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
