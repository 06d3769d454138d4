# The server for teams. From the top of the repository: docker build --file deploy/Dockerfile --tag sendoff-server .
FROM rust:1.95-trixie AS build
WORKDIR /source
COPY . .
# the cache lives as long as the builder, not in the image
RUN --mount=type=cache,target=/usr/local/cargo/registry --mount=type=cache,target=/source/target \
    cargo rustc --release --locked --package server --bin sendoff-server -- -C target-feature=+crt-static && \
    install -D -m 0755 target/release/sendoff-server /out/usr/local/bin/sendoff-server && \
    install -d -m 0700 -o 65532 -g 65532 /out/var/lib/sendoff

# certificates and a user: no library, no shell, no package manager
FROM gcr.io/distroless/static-debian13:nonroot
COPY --from=build --chown=0:0 /out/usr /usr
COPY --from=build --chown=65532:65532 /out/var/lib/sendoff /var/lib/sendoff
ENV SENDOFF_DATA=/var/lib/sendoff SENDOFF_LISTEN=0.0.0.0:8080
USER 65532:65532
VOLUME /var/lib/sendoff
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["/usr/local/bin/sendoff-server"]
