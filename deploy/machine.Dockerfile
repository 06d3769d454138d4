# An always-on machine: the server and its publisher. See machine.yaml.
FROM rust:1.95-trixie AS build
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/source/target \
    cargo build --release --locked --package server --package sendoff-cli && \
    install -D -m 0755 -t /out/usr/local/bin target/release/sendoff-server target/release/sendoff && \
    cargo xtask plugins && \
    install -D -m 0644 -t /out/usr/local/lib/Sendoff/sendoff-plugins target/plugins/catalogue/* && \
    install -d -m 0700 -o 65532 -g 65532 /out/var/lib/sendoff

FROM gcr.io/distroless/cc-debian13:nonroot
COPY --from=build --chown=0:0 /out/usr /usr
COPY --from=build --chown=65532:65532 /out/var/lib/sendoff /var/lib/sendoff
ENV HOME=/var/lib/sendoff SENDOFF_DATA=/var/lib/sendoff
USER 65532:65532
VOLUME /var/lib/sendoff
EXPOSE 8443
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/local/bin/sendoff-server"]
CMD ["machine"]
