# A three-member test cluster on one machine:
#   sh deploy/certificates.sh
#   docker compose --file deploy/compose.yaml up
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
    volumes:
      - ./synod.json:/etc/synod/synod.json:ro
      - ./tls/ca.pem:/etc/synod/ca.pem:ro
      - ./tls/a1.pem:/etc/synod/a1.pem:ro
      - ./tls/a1.key:/etc/synod/a1.key:ro
      - ./tls/client.pem:/etc/synod/client.pem:ro
      - ./tls/client.key:/etc/synod/client.key:ro
      - a1:/var/lib/synod
  a2:
    <<: *member
    hostname: a2
    volumes:
      - ./synod.json:/etc/synod/synod.json:ro
      - ./tls/ca.pem:/etc/synod/ca.pem:ro
      - ./tls/a2.pem:/etc/synod/a2.pem:ro
      - ./tls/a2.key:/etc/synod/a2.key:ro
      - ./tls/client.pem:/etc/synod/client.pem:ro
      - ./tls/client.key:/etc/synod/client.key:ro
      - a2:/var/lib/synod
  a3:
    <<: *member
    hostname: a3
    volumes:
      - ./synod.json:/etc/synod/synod.json:ro
      - ./tls/ca.pem:/etc/synod/ca.pem:ro
      - ./tls/a3.pem:/etc/synod/a3.pem:ro
      - ./tls/a3.key:/etc/synod/a3.key:ro
      - ./tls/client.pem:/etc/synod/client.pem:ro
      - ./tls/client.key:/etc/synod/client.key:ro
      - a3:/var/lib/synod

volumes:
  a1:
  a2:
  a3:
