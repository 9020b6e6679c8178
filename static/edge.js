// A caching edge in the browser. It has a folder of its own, `cached/`, and answers for nothing else
// of the site: the page itself is never served from here, so that no release can hide behind it.
// What may answer, and for how long, the rules of the lab decide (crates/edge_worker); this file
// keeps what they say is to be kept, and fetches.
//
// Below its folder, `site/` is what the site has, and `demo/` an origin that lives in this worker.
"use strict";

// The build puts the program's digest into its name, so that another program is another worker.
const PROGRAM = "edge-worker.wasm";
const site = new URL(".", location.href);
const folder = registration.scope;
// Stores belong to the whole host, which may have several releases of the site in folders of their own.
const STORE = `faultline.edge ${folder}`;
const PROGRAMS = `faultline.edge-program ${folder}`;
// The browser ends a worker that has nothing to do. These outlive it: since when there is a demo origin
// and what was published there, and a store that is there while the page wants the origins out of reach.
const PUBLISHED = `faultline.edge-published ${folder}`;
const OFFLINE = `faultline.edge-offline ${folder}`;
// More responses than this are not kept: the one that came first goes.
const KEPT_MAX = 200;

/** @type {Promise<Ask> | undefined} */
let starting;
// What is on its way into the store, by address: whoever asks for it next finds it there.
/** @type {Map<string, Promise<void>>} */
const storing = new Map();
// What the origin is being asked for, by address: whoever misses the same meanwhile waits for that.
/** @type {Map<string, Promise<void>>} */
const fetching = new Map();

addEventListener("install", (event) => {
  skipWaiting();
  event.waitUntil(program());
});

addEventListener("activate", (event) => {
  event.waitUntil(forgetOldPrograms().then(() => clients.claim()));
});

// The panel asks over a channel, since its own requests do not come by here.
addEventListener("message", (event) => {
  const { address, fields, published } = event.data;
  const [port] = event.ports;
  const done = published
    ? publish(published)
    : tell(new Request(new URL(address, folder), { headers: fields }), meanwhile(event));
  event.waitUntil(
    done
      .catch((error) => ({ failure: String(error) }))
      .then((told) => port.postMessage(told)),
  );
});

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method === "GET" && ["demo/", "site/"].some((origin) => request.url.startsWith(folder + origin))) {
    event.respondWith(serve(request, meanwhile(event)));
  }
});

// What is still to be done once there is an answer: the browser lets the worker live so long.
/** @type {(event: ExtendableEvent) => Later} */
const meanwhile = (event) => (more) => event.waitUntil(more);

/** @param {Request} request @param {Later} later */
async function tell(request, later) {
  const began = performance.now();
  const response = await serve(request, later);
  const contents = text(await response.arrayBuffer());
  const ms = performance.now() - began;
  const { status, headers } = response;
  const isPicture = headers.get("content-type")?.startsWith("image/svg");
  const said = request.url.startsWith(`${folder}demo/`) ? contents : undefined;
  return { status, fields: [...headers], ms, said, picture: isPicture ? contents : undefined };
}

// Publishes a new version at the demo origin. The store is not told.
/** @param {string} path */
async function publish(path) {
  const ask = await program();
  const now = Date.now();
  const said = text(ask(`origin ${now}`, `POST ${path}`));
  const published = await caches.open(PUBLISHED);
  await published.put(new URL(`${path}?${now}`, site), new Response());
  return { said };
}

// Answers from the store, from the origin, or from the store because the origin does not answer.
/** @param {Request} request @param {Later} later @returns {Promise<Response>} */
async function serve(request, later, hasWaited = false) {
  const ask = await program();
  const store = await caches.open(STORE);
  await storing.get(request.url);
  const stored = await store.match(request);
  const asked = Date.now();
  const [verdict, ...rest] = parts(ask(`plan ${asked}`, head(request), held(stored)), 2);
  if (stored && verdict.startsWith("hit")) {
    if (verdict === "hit meanwhile" && !fetching.has(request.url)) {
      later(renew(ask, store, request, stored.clone(), later));
    }
    return respond(rest[0], stored.body);
  }
  // Once: what was not kept, or not for this reader, is no reason to queue.
  if (fetching.has(request.url) && !hasWaited) {
    await fetching.get(request.url);
    return serve(request, later, true);
  }
  return renew(ask, store, request, stored, later);
}

// Renews what is stored, while others who want it wait.
/** @type {Renew} */
function renew(ask, store, request, stored, later) {
  const { url } = request;
  const answer = settle(ask, store, request, stored, later);
  const isOver = () => void fetching.delete(url);
  fetching.set(url, answer.then(isOver, isOver));
  return answer;
}

// Asks the origin, on the conditions that what is stored allows.
/** @type {Renew} */
async function settle(ask, store, request, stored, later) {
  const asked = Date.now();
  const [, conditions = ""] = split(text(ask(`plan ${asked}`, head(request), held(stored))), "\n");
  const came = (await caches.has(OFFLINE))
    ? undefined
    : await forward(ask, request, conditions).catch(() => undefined);
  const answer = ask(
    `settle ${asked} ${Date.now()}`,
    head(request),
    held(stored),
    came ? `${came.status}\n${lines(came.headers)}` : "unreachable",
  );
  const [what, client, toKeep] = parts(answer, 3);
  const source = what.startsWith("stored") ? stored : what.startsWith("came") ? came : undefined;
  const body = source?.body ?? null;
  if (!what.endsWith("keep")) {
    return respond(client, body);
  }
  const [mine, theirs] = body ? body.tee() : [null, null];
  const { url } = request;
  // What breaks off on its way, or finds no room, is not kept.
  const kept = keep(store, request, toKeep, theirs)
    .catch(() => undefined)
    .finally(() => storing.delete(url));
  storing.set(url, kept);
  later(kept);
  return respond(client, mine);
}

/** @param {Ask} ask @param {Request} request @param {string} conditions */
async function forward(ask, request, conditions) {
  const path = request.url.slice(folder.length);
  const headers = new Headers(request.headers);
  for (const line of conditions.split("\n").filter(Boolean)) {
    headers.set(...split(line, ": "));
  }
  if (path.startsWith("demo/")) {
    return fromDemo(ask, path.slice("demo".length), headers);
  }
  // Whatever the path looks like, it is one below the site: resolved like a link, `data:…` or `//host`
  // would bring strangers' contents in under the site's name, as a redirection to another host would.
  const address = site.href + path.replace(/^site\//, "");
  // Past the browser's own cache, or that would answer for the origin.
  const came = await fetch(address, { headers, cache: "no-store", mode: "same-origin" });
  return named.test(path) || isPassing(came) ? came : asked(came);
}

// A file whose name holds its digest never changes. Whatever else the site has is asked for again each
// time, though its host may have said otherwise, so that a new release is seen at once; while its host
// cannot be reached the old one serves, for a week at most.
const named = /(^|[-/])[0-9a-f]{12,16}[-_.][^/]*$/;

// What no cache may have, such as a companion's word of the moment, and streams that have no end.
/** @param {Response} came */
function isPassing({ headers }) {
  const isStream = headers.get("content-type")?.startsWith("text/event-stream");
  return isStream || /no-store/i.test(headers.get("cache-control") ?? "");
}

/** @param {Response} came */
function asked(came) {
  const headers = new Headers(came.headers);
  headers.set("cache-control", "max-age=0, stale-if-error=604800");
  const { status } = came;
  return new Response(bodyless(status) ? null : came.body, { status, headers });
}

/** @param {Ask} ask @param {string} path @param {Headers} headers */
async function fromDemo(ask, path, headers) {
  const answer = ask(`origin ${Date.now()}`, `GET ${path}\n${lines(headers)}`);
  const end = blankLine(answer);
  const [first, fields] = split(text(answer.subarray(0, end)), "\n");
  const [status, delay] = first.split(" ");
  if (delay === "cut") {
    throw new TypeError("the origin hung up");
  }
  await new Promise((resolve) => setTimeout(resolve, Number(delay)));
  return respond(`${status}\n${fields}`, answer.slice(end + 2));
}

/** @param {Cache} store @param {Request} request @param {string} kept @param {ReadableStream | null} body */
async function keep(store, request, kept, body) {
  const [first, fields] = split(kept, "\n");
  const [, , status] = first.split(" ");
  // The line that the rules want to see again goes with the response.
  const headers = new Headers(headersOf(fields));
  headers.set("x-edge-kept", first);
  await store.put(request, new Response(bodyless(status) ? null : body, { headers }));
  const all = await store.keys();
  await Promise.all(all.slice(0, -KEPT_MAX).map((old) => store.delete(old)));
}

/** @param {number | string} status */
const bodyless = (status) => [204, 205, 304].includes(Number(status));

/** @param {string} head @param {BodyInit | null} body */
function respond(head, body) {
  const [status, fields] = split(head, "\n");
  const headers = headersOf(fields);
  return new Response(bodyless(status) ? null : body, { status: Number(status), headers });
}

// A stored response as the rules read it.
/** @param {Response | undefined} stored */
function held(stored) {
  if (!stored) {
    return "";
  }
  const headers = new Headers(stored.headers);
  const first = headers.get("x-edge-kept");
  headers.delete("x-edge-kept");
  return `${first}\n${lines(headers)}`;
}

/** @param {Request} request */
const head = (request) =>
  `${request.method} /${request.url.slice(folder.length)}\n${lines(request.headers)}`;
// The body comes unpacked and in one piece, whatever its fields said of the way here.
const ofTheWay = ["content-encoding", "content-length"];
/** @param {Headers} headers */
const lines = (headers) =>
  [...headers]
    .filter(([name]) => !ofTheWay.includes(name))
    .map(([name, value]) => `${name}: ${value}`)
    .join("\n");
/** @param {string} fields */
const headersOf = (fields) =>
  fields
    .split("\n")
    .filter(Boolean)
    .map((line) => split(line, ": "));
/** @param {AllowSharedBufferSource} bytes */
const text = (bytes) => new TextDecoder().decode(bytes);

/** @param {string} whole @param {string} by @returns {[string, string]} */
function split(whole, by) {
  const at = whole.indexOf(by);
  return at < 0 ? [whole, ""] : [whole.slice(0, at), whole.slice(at + by.length)];
}

// So many parts with an empty line between them.
/** @param {Uint8Array} bytes @param {number} count */
function parts(bytes, count) {
  const all = text(bytes).split("\n\n");
  return [...all.slice(0, count - 1), all.slice(count - 1).join("\n\n")].map((part) => part.trim());
}

/** @param {Uint8Array} bytes */
const blankLine = (bytes) => bytes.findIndex((byte, at) => byte === 10 && bytes[at + 1] === 10);

// The rules: a function from a question's parts to the bytes of the answer.
function program() {
  starting ??= start().catch((error) => {
    starting = undefined;
    throw error;
  });
  return starting;
}

async function start() {
  const programs = await caches.open(PROGRAMS);
  const address = new URL(PROGRAM, site);
  if (!(await programs.match(address))) {
    await programs.add(address);
  }
  const file = /** @type {Response} */ (await programs.match(address));
  const { instance } = await WebAssembly.instantiate(await file.arrayBuffer());
  const { memory, room, answer, place } = /** @type {Rules} */ (instance.exports);
  /** @type {Ask} */
  const ask = (...question) => {
    const bytes = new TextEncoder().encode(question.map((part) => part.trim()).join("\n\n"));
    const at = room(bytes.length);
    new Uint8Array(memory.buffer, at, bytes.length).set(bytes);
    const length = answer();
    return new Uint8Array(memory.buffer, place(), length).slice();
  };
  const published = await caches.open(PUBLISHED);
  if ((await published.keys()).length === 0) {
    // Nothing can be published there: this only says when the origin began.
    await published.put(new URL(`/?${Date.now()}`, site), new Response());
  }
  for (const { url } of await published.keys()) {
    const { pathname, search } = new URL(url);
    ask(`origin ${search.slice(1)}`, `POST ${pathname}`);
  }
  return ask;
}

async function forgetOldPrograms() {
  const programs = await caches.open(PROGRAMS);
  const current = new URL(PROGRAM, site).href;
  const old = (await programs.keys()).filter(({ url }) => url !== current);
  await Promise.all(old.map((request) => programs.delete(request)));
}
