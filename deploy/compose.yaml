# A server with PostgreSQL, a proxy that ends TLS, and, for trying it, a mailbox that catches every mail:
#   export SENDOFF_HOST=sendoff.localhost OWNER_PASSWORD=… SERVING_PASSWORD=…
#   docker compose --file deploy/compose.yaml --profile try up --detach
#   docker compose --file deploy/compose.yaml exec server sendoff-server person add ada@example.org --name Ada
# The mailbox is at http://127.0.0.1:8025. For real use, leave the profile out and set the variables in docs/server/install.md.
# The server backs up only SQLite. Back up the database, and the media and key in the volume `data`, yourself (docs/server/operate.md).
name: sendoff
services:
  server:
    image: ${SENDOFF_REGISTRY:-localhost}/sendoff-server:0.7.0
    build: { context: .., dockerfile: deploy/Dockerfile }
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      - SENDOFF_PUBLIC_URL=https://${SENDOFF_HOST:?the name that browsers know}
      - SENDOFF_BEHIND_PROXY=172.31.77.0/24
      - SENDOFF_DATABASE_URL=postgres://sendoff:${SERVING_PASSWORD:?of the role that serves}@database/sendoff
      - SENDOFF_DATABASE_OWNER_URL=postgres://sendoff_owner:${OWNER_PASSWORD:?of the owner of the tables}@database/sendoff
      - SENDOFF_SMTP_URL=${SENDOFF_SMTP_URL:-smtp://127.0.0.1:1025}
      # without a file there is no "=", so the variable stays unset
      - SENDOFF_SMTP_PASSWORD_FILE${SMTP_PASSWORD_FILE:+=/run/secrets/smtp-password}
      - SENDOFF_MAIL_FROM=${SENDOFF_MAIL_FROM:-Sendoff <sendoff@example.com>}
      # without a value, it is passed on only if it is set
      - SENDOFF_REGISTRATION
      - SENDOFF_PROXY=${SENDOFF_PROXY:-}
      - SENDOFF_NO_PROXY=${SENDOFF_NO_PROXY:-}
    secrets: [smtp-password]
    # the trial mailbox shares this container's network, so it can't publish its port itself
    ports: ["127.0.0.1:${MAILBOX_PORT:-8025}:8025"]
    volumes: ["data:/var/lib/sendoff"]
    networks: [front, back]
    depends_on:
      database: { condition: service_healthy }

  database:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: sendoff_owner
      POSTGRES_PASSWORD: ${OWNER_PASSWORD:?of the owner of the tables}
      POSTGRES_DB: sendoff
      SERVING_PASSWORD: ${SERVING_PASSWORD:?of the role that serves}
    volumes:
      - database:/var/lib/postgresql/data
      - ./postgres/roles.sh:/docker-entrypoint-initdb.d/roles.sh:ro
    networks: [back]
    healthcheck:
      # over TCP, because the socket already answers while the roles are being created
      test: ["CMD-SHELL", "pg_isready --host 127.0.0.1 --username sendoff_owner --dbname sendoff"]
      interval: 5s
      retries: 12

  proxy:
    image: caddy:2
    restart: unless-stopped
    command: ["caddy", "reverse-proxy", "--from", "https://${SENDOFF_HOST}", "--to", "server:8080"]
    ports: ["443:443"]
    volumes: ["certificates:/data"]
    networks: [front]

  # holds the logins that are assigned to it and sends the posts: `--profile publisher`, set up once as docs/server/publisher.md says.
  # It shares the host's network, so it reaches the server by its public name, and a browser reaches its sign-in port
  publisher:
    profiles: [publisher]
    image: ${SENDOFF_REGISTRY:-localhost}/sendoff-publisher:0.7.0
    build: { context: .., dockerfile: deploy/publisher.Dockerfile }
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 60s
    network_mode: host
    environment:
      SENDOFF_PASSPHRASE: ${PUBLISHER_PASSPHRASE:-}
      SENDOFF_PROXY: ${SENDOFF_PROXY:-}
      SENDOFF_NO_PROXY: ${SENDOFF_NO_PROXY:-}
    volumes: ["publisher:/var/lib/sendoff"]

  # its SMTP is on the server's own loopback: mails without TLS go nowhere else
  mail:
    profiles: [try]
    image: axllent/mailpit:v1.27
    network_mode: service:server
    environment: { MP_SMTP_BIND_ADDR: "127.0.0.1:1025" }

# Compose mounts the file as it is, so it must belong to user 65532, with mode 600.
secrets:
  smtp-password:
    file: ${SMTP_PASSWORD_FILE:-/dev/null}

networks:
  front:
    ipam: { config: [{ subnet: 172.31.77.0/24 }] }
  back: { internal: true }

volumes:
  data: {}
  database: {}
  certificates: {}
  publisher: {}
