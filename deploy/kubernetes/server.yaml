# Two servers over one PostgreSQL, with files in S3. Fill in sendoff-secrets first (see docs/server/install.md), and the names below.
# Registration is by invitation, so create the first account:
#   kubectl exec deploy/sendoff -- sendoff-server person add ada@example.org --name Ada
# The server backs up only SQLite. Back up the database, the bucket and the key yourself (docs/server/operate.md).
apiVersion: v1
kind: ConfigMap
metadata: { name: sendoff }
data:
  SENDOFF_PUBLIC_URL: https://sendoff.example.com
  SENDOFF_LISTEN: 0.0.0.0:8080
  # the network of the ingress
  SENDOFF_BEHIND_PROXY: 10.42.0.0/16
  # a subfolder, because the server must own its data folder and root owns the volume
  SENDOFF_DATA: /var/lib/sendoff/data
  SENDOFF_KEY_FILE: /run/sendoff/server.key
  SENDOFF_S3_BUCKET: sendoff-media
  SENDOFF_S3_REGION: eu-central-1
  SENDOFF_S3_ACCESS_KEY_ID: change-me
  SENDOFF_S3_SECRET_ACCESS_KEY_FILE: /run/sendoff/s3-secret
  SENDOFF_SMTP_URL: smtps://sendoff@mail.example.com:465
  SENDOFF_SMTP_PASSWORD_FILE: /run/sendoff/smtp-password
  SENDOFF_MAIL_FROM: Sendoff <sendoff@example.com>
---
# brings the tables to this version; the owner's address is in this job alone. Delete and apply it again with each new version
apiVersion: batch/v1
kind: Job
metadata: { name: sendoff-migrate }
spec:
  backoffLimit: 3
  template:
    metadata: { labels: { app: sendoff-migrate } }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: migrate
          image: ghcr.io/OWNER/sendoff-server:0.7.0
          args: [migrate]
          env:
            - { name: SENDOFF_LISTEN, value: "127.0.0.1:8080" }
            - name: SENDOFF_DATABASE_URL
              valueFrom: { secretKeyRef: { name: sendoff-secrets, key: database-url } }
            - name: SENDOFF_DATABASE_OWNER_URL
              valueFrom: { secretKeyRef: { name: sendoff-secrets, key: database-owner-url } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: sendoff }
spec:
  replicas: 2
  selector: { matchLabels: { app: sendoff } }
  template:
    metadata:
      labels: { app: sendoff }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "9100", prometheus.io/path: /metrics }
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      initContainers:
        # the server takes secrets only from files that its own user alone can read; a mounted secret is its group's
        - name: secrets
          image: busybox:1.37
          command: [sh, -c, "umask 077 && cp -f /secrets/* /run/sendoff/"]
          volumeMounts:
            - { name: secrets, mountPath: /secrets, readOnly: true }
            - { name: run, mountPath: /run/sendoff }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
      containers:
        - name: server
          image: ghcr.io/OWNER/sendoff-server:0.7.0
          envFrom: [{ configMapRef: { name: sendoff } }]
          env:
            - name: SENDOFF_DATABASE_URL
              valueFrom: { secretKeyRef: { name: sendoff-secrets, key: database-url } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - { name: SENDOFF_METRICS_LISTEN, value: "$(POD_IP):9100" }
          ports: [{ name: http, containerPort: 8080 }, { name: metrics, containerPort: 9100 }]
          livenessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 10 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, periodSeconds: 5 }
          resources: { requests: { cpu: 250m, memory: 256Mi }, limits: { memory: 1Gi } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/sendoff }
            - { name: tmp, mountPath: /tmp }
            - { name: run, mountPath: /run/sendoff, readOnly: true }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
      volumes:
        - { name: data, emptyDir: {} }
        - { name: tmp, emptyDir: { medium: Memory } }
        - { name: run, emptyDir: { medium: Memory } }
        - name: secrets
          secret:
            secretName: sendoff-secrets
            defaultMode: 0440
            items:
              - { key: server.key, path: server.key }
              - { key: s3-secret, path: s3-secret }
              - { key: smtp-password, path: smtp-password }
---
apiVersion: v1
kind: Service
metadata: { name: sendoff }
spec:
  selector: { app: sendoff }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: sendoff }
spec:
  minAvailable: 1
  selector: { matchLabels: { app: sendoff } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: sendoff
  annotations:
    # videos, and streams that last
    nginx.ingress.kubernetes.io/proxy-body-size: 1g
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
spec:
  tls: [{ hosts: [sendoff.example.com], secretName: sendoff-tls }]
  rules:
    - host: sendoff.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: sendoff, port: { name: http } } } }
