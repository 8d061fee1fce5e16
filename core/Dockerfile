# The command line as one static file, for the parts of a sweep. From the repository's root:
#   docker build -f core/Dockerfile -t registry.example.org/switchyard:1 .
FROM rust:1.100-alpine AS build
RUN apk add --no-cache musl-dev
WORKDIR /source
COPY . .
ENV CARGO_PROFILE_RELEASE_LTO=fat CARGO_PROFILE_RELEASE_STRIP=symbols
RUN cargo build --locked --release --package switchyard --features cli

FROM scratch
COPY --from=build /source/target/release/switchyard /switchyard
USER 65534:65534
ENTRYPOINT ["/switchyard"]
