# Runs `relevo run` with Docker Compose. The directory /etc/relevo must contain run.yaml and authkey.
services:
  relevo:
    image: localhost/relevo:0.5.0
    container_name: relevo
    pull_policy: never
    restart: always
    network_mode: host
    read_only: true
    cap_drop: [ALL]
    cap_add: [NET_ADMIN, NET_RAW]
    volumes:
      - /etc/relevo:/etc/relevo:ro
      - /var/lib/relevo-run:/var/lib/relevo-run
