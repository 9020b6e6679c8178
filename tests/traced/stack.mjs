// An application with a PostgreSQL, a Redis and a collector of its own. PostgreSQL has core 1, and the rest core 0.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, mkdtempSync, rmSync } from "node:fs";
import { createServer, request } from "node:http";
import { connect, createServer as createTcpServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

const HOST = "127.0.0.1";
// The SDKs have sent all spans after this time.
const EXPORT_MS = 1500;
export const TIMEOUT_MS = 2000;

let unseen = 1000;
const times = (count, path) => Array(count).fill(path);

// `mix` has the requests of one round. Item 1 is in the cache, and `new` stands for an item that is not.
export const APPLICATIONS = {
  shop: {
    services: {
      shop: "opentelemetry-instrument gunicorn --no-control-socket --bind 127.0.0.1:$PORT shop:app",
      mailer: "opentelemetry-instrument celery --app shop.jobs worker --pool solo --hostname mailer@shop --without-mingle",
    },
    mix: [...times(3, "GET /products/1"), "GET /products/new", "GET /orders", "GET /orders/7", "POST /orders"],
  },
  blog: {
    services: { blog: "node blog.cjs" },
    mix: [...times(4, "GET /posts/1"), "GET /posts/new", "POST /posts/new/comments", "POST /posts/1/likes"],
  },
};

async function listen(handler) {
  const server = createServer(handler).listen(0, HOST);
  await once(server, "listening");
  return server;
}

async function freePorts(count) {
  const servers = await Promise.all(times(count).map(listen));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return ports;
}

// A proxy to a local port. While it hangs it discards all bytes, and its connections stay open.
async function proxyTo(port) {
  let hangsUntil = 0;
  const forward = (from, to) => {
    from.setNoDelay().on("data", (bytes) => performance.now() < hangsUntil || to.write(bytes));
    from.on("error", () => to.destroy()).on("close", () => to.destroy());
  };
  const server = createTcpServer((client) => {
    const upstream = connect(port, HOST);
    forward(client, upstream);
    forward(upstream, client);
  });
  await once(server.listen(0, HOST), "listening");
  return { port: server.address().port, hang: (ms) => (hangsUntil = performance.now() + ms), close: () => server.close() };
}

// Tries for a minute.
async function eventually(attempt, tries = 300) {
  try {
    return await attempt();
  } catch (error) {
    if (tries === 0) {
      throw error;
    }
    return sleep(200).then(() => eventually(attempt, tries - 1));
  }
}

// The milliseconds of a request that is answered in time, or else null.
function ask(port, line, timeoutMs = TIMEOUT_MS) {
  unseen += 1;
  const [method, path] = line.replace("new", unseen).split(" ");
  const start = performance.now();
  return new Promise((resolve) => {
    const options = { host: HOST, port, method, path, signal: AbortSignal.timeout(timeoutMs) };
    const sent = request(options, (answer) => resolve(answer.resume().statusCode === 200 ? performance.now() - start : null));
    sent.on("error", () => resolve(null)).end();
  });
}

// Gives `use` the running application, and leaves nothing behind.
// `settings` are environment variables, and `hangDatabase` needs `hasProxy`.
export async function withApplication({ services, mix, settings, hasProxy }, use) {
  const [folder, children, batches] = [mkdtempSync(join(tmpdir(), "traced-")), [], []];
  const collector = await listen(async (posted, answer) => {
    batches.push(await text(posted).catch(() => ""));
    answer.setHeader("content-type", "application/json").end("{}");
  });
  const [postgres, redis, port] = await freePorts(3);
  const proxy = hasProxy ? await proxyTo(postgres) : null;
  const databaseAt = (port) => `postgresql://app@${HOST}:${port}/postgres`;
  const env = {
    ...process.env,
    ...settings,
    PORT: port,
    POSTGRES_URL: databaseAt(proxy?.port ?? postgres),
    REDIS_URL: `redis://${HOST}:${redis}`,
    PYTHONDONTWRITEBYTECODE: "1",
    OTEL_EXPORTER_OTLP_ENDPOINT: `http://${HOST}:${collector.address().port}`,
    OTEL_BSP_SCHEDULE_DELAY: "500",
    OTEL_LOGS_EXPORTER: "none",
    OTEL_METRICS_EXPORTER: "none",
    // A recording must not have the paths of the machine that made it.
    OTEL_NODE_RESOURCE_DETECTORS: "env",
  };
  const start = (command, options = {}, core = 0) => {
    const usual = { shell: true, stdio: "ignore", cwd: import.meta.dirname, env };
    const child = spawn(`exec taskset -c ${core} ${command}`, { ...usual, ...options });
    children.unshift([child, once(child, "exit")]);
    return child;
  };
  const round = async () => {
    for (const line of mix) {
      if ((await ask(port, line)) === null) {
        throw new Error(`${line} has failed`);
      }
      await sleep(10);
    }
  };
  // The OTLP of so many rounds, one request at a time.
  const record = async (rounds) => {
    batches.length = 0;
    for (let done = 0; done < rounds; done += 1) {
      await round();
    }
    await sleep(EXPORT_MS);
    return `${batches.join("\n")}\n`;
  };
  try {
    // PostgreSQL refuses to run as root.
    const owner = { cwd: folder, uid: process.getuid() || Number(execFileSync("id", ["-u", "nobody"])) };
    chownSync(folder, owner.uid, -1);
    execFileSync("initdb", ["--no-sync", "--no-locale", "--auth=trust", "--username=app", "data"], owner);
    start(`postgres -D data -k '' -h ${HOST} -p ${postgres} -F -c max_parallel_workers_per_gather=0`, owner, 1);
    const cache = start(`redis-server --bind ${HOST} --port ${redis} --save ''`, { cwd: folder });
    await eventually(() => execFileSync("psql", [databaseAt(postgres), "-f", "schema.sql"], { cwd: import.meta.dirname, stdio: "pipe" }));
    for (const [name, command] of Object.entries(services)) {
      const json = command.startsWith("node") ? { OTEL_EXPORTER_OTLP_PROTOCOL: "http/json" } : { OTEL_TRACES_EXPORTER: "otlp_json_http" };
      start(command, { env: { ...env, ...json, OTEL_SERVICE_NAME: name } });
    }
    await eventually(round);
    // This fills the pools and the cache, and warms the compilers.
    await record(60);
    return await use({ record, ask: ask.bind(null, port), killCache: () => cache.kill("SIGKILL"), hangDatabase: proxy?.hang });
  } finally {
    for (const [child, exit] of children) {
      child.kill("SIGINT");
      await exit;
    }
    proxy?.close();
    collector.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  }
}
