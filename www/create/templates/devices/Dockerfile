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
RUN install --directory --owner node --mode 700 conflux-data
USER node
ENV NODE_ENV=production HOST=0.0.0.0 PORT=3000
VOLUME /app/conflux-data
EXPOSE 3000
CMD ["node", "dist-server/start.js"]
