# The relay in a container, built in the root of the repository:
#
#   docker build --file relay/Dockerfile --tag conflux-relay .
#
# docs/relay.md says how to run it.
FROM rust:1-slim-trixie AS build
WORKDIR /conflux
# Everything, because Cargo wants to see all members of the workspace. It builds only one.
COPY . .
RUN cargo build --release --locked --package conflux-relay

FROM debian:trixie-slim
# To verify the certificate of a database or a bus.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
RUN useradd --uid 10001 conflux && install --directory --owner conflux --mode 700 /data
COPY --from=build /conflux/target/release/conflux-relay /usr/local/bin/
COPY --from=build /conflux/LICENSE /conflux/relay/npm/NOTICES.txt /usr/local/share/doc/conflux-relay/
USER 10001
EXPOSE 8080
# It starts only with --auth-key or --open.
ENTRYPOINT ["conflux-relay", "--host", "0.0.0.0", "--data", "/data"]
