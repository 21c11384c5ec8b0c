# The command line alone, for pipelines without Node: docker run --rm -v "$PWD:/work:ro" foretell check
FROM node:22-alpine AS build
WORKDIR /source
COPY . .
RUN npm ci --no-audit --no-fund && npm pack --silent && mkdir /package && tar -xzf foretell-*.tgz -C /package --strip-components=1

FROM node:22-alpine
LABEL org.opencontainers.image.title="Foretell" org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /package /opt/foretell
# A mounted repository belongs to another user. Trusting it is safe, because `diff` lets it run no program (SECURITY.md).
RUN apk add --no-cache git && git config --system safe.directory '*'
RUN ln -s /opt/foretell/dist/cli.cjs /usr/local/bin/foretell
USER node
WORKDIR /work
ENTRYPOINT ["foretell"]
CMD ["check"]
