# docker build -t landform .                          the command, which is also the worker
# docker build -t landform-server --target server .   the server, as a user without privileges
FROM node:26-bookworm AS build
WORKDIR /source
COPY . .
RUN npm ci && npm run release -- --skip-build && unzip -q dist/release/*.zip -d dist/unpacked

# The base image has Perl, which takes the lock of a local state.
FROM debian:bookworm-slim AS base
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates git libatomic1 libnss-wrapper libstdc++6 openssh-client tini \
  && rm -rf /var/lib/apt/lists/*
COPY --from=build /source/dist/unpacked/landform /usr/local/bin/
COPY --from=build /source/dist/unpacked/LICENSE.txt /usr/share/doc/landform/

FROM base AS server
RUN useradd --system --create-home landform
USER landform
EXPOSE 8443
ENTRYPOINT ["tini", "--", "landform", "server", "-listen=:8443"]

# A worker needs root, to give each run a user of its own. Run other commands with --user.
FROM base AS cli
# Bubblewrap confines a worker's runs, and slirp4netns and iproute2 give them their network.
# Git refuses a mounted checkout that another user owns, unless it is declared safe.
RUN apt-get update \
  && apt-get install -y --no-install-recommends bubblewrap iproute2 slirp4netns \
  && rm -rf /var/lib/apt/lists/* \
  && git config --system --add safe.directory '*'
WORKDIR /workspace
ENTRYPOINT ["tini", "--", "landform"]
CMD ["-help"]
