# Runs `relevo run` with Docker Compose. The directory /etc/relevo must contain run.yaml and authkey.
services:
  relevo:
    image: localhost/relevo:0.5.0
    container_name: relevo
    pull_policy: never
    restart: always
    network_mode: host
    # Enable this line if run.yaml has a `process` check.
    # pid: host
    read_only: true
    cap_drop: [ALL]
    cap_add: [NET_ADMIN, NET_RAW, SYS_NICE, IPC_LOCK]
    volumes:
      - /etc/relevo:/etc/relevo:ro,z
      - /var/lib/relevo-run:/var/lib/relevo-run:z
