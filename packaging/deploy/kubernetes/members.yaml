# Writes the first members of a cluster to etcd, so that they can change under load later: kubectl apply -f members.yaml
#
# Needs an etcd at etcd:2379, and in nodes.yaml --ring=etcd://etcd:2379/quorate instead of --peers; see docs/containers.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-members
spec:
  # Tries again until etcd is there. Writing the same members twice does no harm.
  backoffLimit: 20
  template:
    metadata:
      labels: {app: quorate-members}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: init
          image: quorate:0.11.0
          args:
            - cluster
            - init
            - --ring=etcd://etcd:2379/quorate
            - --members=quorate-0.quorate:7000,quorate-1.quorate:7000,quorate-2.quorate:7000
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
