FROM node:26-slim AS build
WORKDIR /app
COPY package*.json ./
RUN npm install
COPY . .
RUN npm run build && npm prune --omit=dev

FROM node:26-slim
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY --from=build /app/package.json ./
COPY --from=build /app/node_modules node_modules
COPY --from=build /app/dist dist
COPY --from=build /app/dist-server dist-server
ENV NODE_ENV=production HOME=/home/node HOST=0.0.0.0 PORT=3000
EXPOSE 3000
# Some hosts mount a volume that only root can write. So root hands it to the user `node`, who then runs the server.
CMD ["sh", "-c", "install -d -m 700 conflux-data && chown -R node: conflux-data && exec setpriv --reuid node --regid node --init-groups node dist-server/start.js"]
