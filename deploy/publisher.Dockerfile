# The team publisher. From the top of the repository: docker build --file deploy/publisher.Dockerfile --tag sendoff-publisher .
FROM rust:1.95-trixie AS build
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/source/target \
    cargo build --release --locked --package sendoff-cli && \
    install -D -m 0755 target/release/sendoff /out/usr/local/bin/sendoff && \
    cargo xtask plugins && \
    install -D -m 0644 -t /out/usr/local/lib/Sendoff/sendoff-plugins target/plugins/catalogue/* && \
    install -d -m 0700 -o 65532 -g 65532 /out/var/lib/sendoff

FROM gcr.io/distroless/cc-debian13:nonroot
COPY --from=build --chown=0:0 /out/usr /usr
COPY --from=build --chown=65532:65532 /out/var/lib/sendoff /var/lib/sendoff
# the default profile is then on the volume, also for `docker compose exec` and `kubectl exec`
ENV HOME=/var/lib/sendoff XDG_DATA_HOME=/var/lib/sendoff
USER 65532:65532
VOLUME /var/lib/sendoff
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/local/bin/sendoff"]
CMD ["serve"]
