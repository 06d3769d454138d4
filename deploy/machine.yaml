# Your always-on machine in one container (docs/server/publisher.md):
#   SENDOFF_ADDRESS=192.168.1.20 docker compose --file deploy/machine.yaml up --detach
#   docker logs sendoff-machine
name: sendoff-machine
services:
  machine:
    container_name: sendoff-machine
    image: ${SENDOFF_REGISTRY:-localhost}/sendoff-machine:0.7.0
    build: { context: .., dockerfile: deploy/machine.Dockerfile }
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 70s
    environment:
      SENDOFF_ADDRESS: ${SENDOFF_ADDRESS:?the host name or IP address at which your computer reaches this machine}
      SENDOFF_PROXY: ${SENDOFF_PROXY:-}
      SENDOFF_NO_PROXY: ${SENDOFF_NO_PROXY:-}
    ports: ["8443:8443"]
    volumes: ["data:/var/lib/sendoff"]

volumes:
  data: {}
