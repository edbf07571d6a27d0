# Three nodes of Raft, for Kubernetes 1.31 or later. Set the image, and make the secret first:
#   kubectl create secret generic lockstep --from-literal=LOCKSTEP_SECRET=$(openssl rand -hex 32)
# The pods wait until you bootstrap the cluster. Do that only once, when all three run:
#   for i in 1 2 3; do kubectl exec lockstep-$i -- touch /data/bootstrap; done
#   kubectl delete pod --selector app=lockstep
# docs/guides/operating.md covers backups, growth and recovery.
apiVersion: v1
kind: Service
metadata:
  name: lockstep
spec:
  clusterIP: None
  # A node is ready only after an election, and for that it must find the others.
  publishNotReadyAddresses: true
  selector: { app: lockstep }
  ports:
    - { name: link, port: 7001 }
    - { name: metrics, port: 9464 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lockstep
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: lockstep }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lockstep
spec:
  serviceName: lockstep
  replicas: 3
  ordinals: { start: 1 }
  # One node alone never becomes ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: lockstep }
  template:
    metadata:
      labels: { app: lockstep }
      annotations: { prometheus.io/scrape: 'true', prometheus.io/port: '9464' }
    spec:
      securityContext: { runAsNonRoot: true, fsGroup: 1000 }
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: lockstep }
      containers:
        - name: node
          image: registry.example.com/lockstep
          command:
            - sh
            - -c
            - |
              [ "$INDEX" -le "$FOUNDERS" ] || join=--join
              exec bootstrap-once /data/bootstrap with-secret lockstep node raft --id="n$INDEX" --nodes=3 $join \
                --dir=/data/node --listen=0.0.0.0:7001 --metrics-host=0.0.0.0 --metrics-port=9464
          env:
            # These pods are the initial voters. Later ones wait for `lockstep kv member add`.
            - { name: FOUNDERS, value: '3' }
            - name: LOCKSTEP_PEERS
              value: n1=ws://lockstep-1.lockstep:7001/link,n2=ws://lockstep-2.lockstep:7001/link,n3=ws://lockstep-3.lockstep:7001/link
            - name: INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          envFrom:
            - secretRef: { name: lockstep }
          ports:
            - { name: link, containerPort: 7001 }
            - { name: metrics, containerPort: 9464 }
          # A node reads its log before it answers.
          startupProbe:
            httpGet: { path: /health, port: 9464 }
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /health, port: 9464 }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /ready, port: 9464 }
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
