# A three-member test cluster on one machine: docker compose --file deploy/compose.yaml up
# Each member finds its entry in synod.json by its host name.
x-member: &member
  image: synod
  restart: on-failure
  stop_grace_period: 30s
  # Repeats the image's health check, which Podman omits from images in its default format.
  healthcheck:
    test: ["CMD", "node", "-e", "fetch('http://127.0.0.1:7601/health').then(({ ok }) => process.exit(ok ? 0 : 1))"]

services:
  a1:
    <<: *member
    hostname: a1
    volumes: ["./synod.json:/etc/synod/synod.json:ro", "a1:/var/lib/synod"]
  a2:
    <<: *member
    hostname: a2
    volumes: ["./synod.json:/etc/synod/synod.json:ro", "a2:/var/lib/synod"]
  a3:
    <<: *member
    hostname: a3
    volumes: ["./synod.json:/etc/synod/synod.json:ro", "a3:/var/lib/synod"]

volumes:
  a1:
  a2:
  a3:
