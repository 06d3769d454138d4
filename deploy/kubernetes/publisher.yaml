# The team publisher: it holds the logins that are assigned to it and sends the posts. See docs/server/publisher.md for the one-time setup.
# Keep it at one replica: each publisher has its own key.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: sendoff-publisher }
spec:
  serviceName: sendoff-publisher
  replicas: 1
  selector: { matchLabels: { app: sendoff-publisher } }
  template:
    metadata: { labels: { app: sendoff-publisher } }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: publisher
          image: ghcr.io/OWNER/sendoff-publisher:0.7.0
          args: [serve]
          env:
            - name: SENDOFF_PASSPHRASE
              valueFrom: { secretKeyRef: { name: sendoff-publisher, key: passphrase } }
          resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 1Gi } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/sendoff }
            - { name: tmp, mountPath: /tmp }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 20Gi } } }
