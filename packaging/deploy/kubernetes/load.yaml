# One load from four generators: kubectl apply -f load.yaml
#
# They meet at the first one, which gives them seed and start, merges their results, and prints them at the end of its log:
# kubectl logs -f -l job-name=load,batch.kubernetes.io/job-completion-index=0
apiVersion: v1
kind: Service
metadata:
  name: load
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {job-name: load}
  ports:
    - {name: meet, port: 7400}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: load
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  # A repeated generator would be a second load.
  backoffLimit: 0
  template:
    metadata:
      labels: {app: quorate-load}
    spec:
      subdomain: load
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      # Generators on one machine measure each other.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: quorate-load}
      containers:
        - name: generator
          image: quorate:0.11.0
          args:
            - run
            - --target=quorate-0.quorate:7000,quorate-1.quorate:7000,quorate-2.quorate:7000
            - --tls-ca=/tls/ca.crt
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            - --rate=20k
            - --warmup=10s
            - --duration=60s
            - --shard=auto/4
            - --meet=load-0.load:7400
            - --progress=plain
            - --out=/runs/load
          resources:
            requests: {cpu: "2", memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: runs, mountPath: /runs}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        # The results of the first generator are gone with its pod: use a volume that stays to keep them.
        - {name: runs, emptyDir: {}}
        # tls.crt, tls.key and ca.crt of a client.
        - name: tls
          secret: {secretName: app-tls}
        - {name: tmp, emptyDir: {}}
