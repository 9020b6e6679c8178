// A caching edge in the browser. It has a folder of its own, `cached/`, and answers for nothing else
// of the site: the page itself is never served from here, so that no release can hide behind it.
// What may answer, and for how long, the rules of the lab decide (crates/edge_worker); this file
// keeps what they say is to be kept, and fetches.
//
// Below its folder, `site/` is what the site has, and `demo/` an origin that lives in this worker.
//
// The head of a response stays text until a tab gets it. A `Response` would drop its `Set-Cookie`, and the browser's
// store would apply rules of its own to `Vary`.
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
    event.respondWith(serve(request, meanwhile(event)).then(respond));
  }
});

// What is still to be done once there is an answer: the browser lets the worker live so long.
/** @type {(event: ExtendableEvent) => Later} */
const meanwhile = (event) => (more) => event.waitUntil(more);

/** @param {Request} request @param {Later} later */
async function tell(request, later) {
  const began = performance.now();
  const { head, body, isKept } = await serve(request, later);
  const contents = await new Response(body).text().catch(() => undefined);
  const ms = performance.now() - began;
  const [status, rest] = split(head, "\n");
  const fields = headersOf(rest);
  const isPicture = new Headers(fields).get("content-type")?.startsWith("image/svg");
  const said = request.url.startsWith(`${folder}demo/`) ? contents : undefined;
  const picture = isPicture ? contents : undefined;
  return { status: Number(status), fields, ms, said, picture, isKept, isCut: contents === undefined };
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
// `waited` is what the store had before this request waited for another one.
/** @param {Request} request @param {Later} later @returns {Promise<Answer>} */
async function serve(request, later, waited = "") {
  const ask = await program();
  const found = await lookUp(ask, request);
  const { stored } = found;
  const [verdict, client] = parts(ask(`plan ${Date.now()} ${waited}`, head(request), stored?.head ?? ""), 2);
  const other = fetching.get(addressOf(request));
  if (stored && verdict.startsWith("hit")) {
    const { body } = stored.response.clone();
    if (verdict === "hit meanwhile" && !other) {
      later(renew(ask, request, found));
    }
    return { head: client, body, isKept: true };
  }
  // Once: what was not kept, or not for this reader, is no reason to queue.
  if (other && !waited) {
    await other;
    return serve(request, later, stored ? "stale" : found.miss);
  }
  return renew(ask, request, found);
}

// The stored response that fits a request, among the variants of its address.
/** @param {Ask} ask @param {Request} request @returns {Promise<Found>} */
async function lookUp(ask, request) {
  const store = await caches.open(STORE);
  const address = addressOf(request);
  const variants = (await store.matchAll(address, { ignoreSearch: true }))
    .filter((response) => note(response, "address") === address)
    .map((response) => ({ key: note(response, "key"), head: note(response, "head"), response }));
  const stored = variants.findLast(({ key, head }) => key === keyOf(ask, request, head));
  return { store, stored, miss: variants.length > 0 ? "vary-miss" : "uri-miss" };
}

// Where the response with this head is stored for a request.
/** @param {Ask} ask @param {Request} request @param {string} kept */
function keyOf(ask, request, kept) {
  const variant = text(ask("variant", head(request), kept));
  return addressOf(request) + (variant && `?${encodeURIComponent(variant)}`);
}

/** @param {Request} request */
const addressOf = (request) => split(request.url, "#")[0];
/** @param {Response} response @param {string} name */
const note = (response, name) => decodeURIComponent(response.headers.get(`x-edge-${name}`) ?? "");

// Renews what is stored, while others who want it wait.
/** @type {Renew} */
function renew(ask, request, found) {
  const address = addressOf(request);
  const answer = settle(ask, request, found);
  const isOver = () => void fetching.delete(address);
  fetching.set(address, answer.then(isOver, isOver));
  return answer;
}

// Asks the origin, on the conditions that what is stored allows.
/** @type {Renew} */
async function settle(ask, request, { store, stored, miss }) {
  const asked = Date.now();
  const held = stored?.head ?? "";
  const [, conditions] = split(text(ask(`plan ${asked}`, head(request), held)), "\n");
  const came = (await caches.has(OFFLINE))
    ? undefined
    : await forward(ask, request, conditions).catch(() => undefined);
  const answer = ask(`settle ${asked} ${Date.now()} ${miss}`, head(request), held, came?.head ?? "unreachable");
  const [what, client, toKeep] = parts(answer, 3);
  const [source, change] = what.split(" ");
  const body = (source === "stored" ? stored?.response.body : came?.body) ?? null;
  if (stored && change === "drop") {
    await store.delete(stored.key);
  }
  if (change !== "keep") {
    return { head: client, body, isKept: source === "stored" && !change };
  }
  const [mine, theirs] = body ? body.tee() : [null, null];
  const notes = { address: addressOf(request), key: keyOf(ask, request, toKeep), head: toKeep };
  // What breaks off on its way, or finds no room, is not kept.
  const isKept = await keep(store, notes, theirs).catch(() => false);
  // `Cache-Status` is the last line.
  return { head: isKept && source === "came" ? `${client}; stored` : client, body: mine, isKept };
}

/** @param {Ask} ask @param {Request} request @param {string} conditions @returns {Promise<Came>} */
async function forward(ask, request, conditions) {
  const path = addressOf(request).slice(folder.length);
  const headers = new Headers(request.headers);
  for (const [name, value] of headersOf(conditions)) {
    headers.set(name, value);
  }
  if (path.startsWith("demo/")) {
    return fromDemo(ask, path.slice("demo".length), headers);
  }
  // Whatever the path looks like, it is one below the site: resolved like a link, `data:…` or `//host`
  // would bring strangers' contents in under the site's name, as a redirection to another host would.
  const address = site.href + path.replace(/^site\//, "");
  // Past the browser's own cache, or that would answer for the origin.
  const came = await fetch(address, { headers, cache: "no-store", mode: "same-origin" });
  const fields = new Headers(came.headers);
  if (!named.test(path) && !isPassing(came)) {
    fields.set("cache-control", "max-age=0, stale-if-error=604800");
  }
  return { head: `${came.status}\n${lines(fields)}`, body: came.body };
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

/** @param {Ask} ask @param {string} path @param {Headers} headers @returns {Promise<Came>} */
async function fromDemo(ask, path, headers) {
  const answer = ask(`origin ${Date.now()}`, `GET ${path}\n${lines(headers)}`);
  const end = blankLine(answer);
  const [first, fields] = split(text(answer.subarray(0, end)), "\n");
  const [status, delay, cut] = first.split(" ");
  await new Promise((resolve) => setTimeout(resolve, Number(delay)));
  const body = cut
    ? new ReadableStream({ pull: (stream) => stream.error(new TypeError("the origin hung up")) })
    : new Response(answer.slice(end + 2)).body;
  return { head: `${status}\n${fields}`, body };
}

// Stores a body with the notes by which it is found, and says whether the edge has it afterwards.
/** @param {Cache} store @param {Record<string, string>} notes @param {ReadableStream | null} body */
async function keep(store, notes, body) {
  const headers = new Headers();
  for (const [name, value] of Object.entries(notes)) {
    headers.set(`x-edge-${name}`, encodeURIComponent(value));
  }
  await store.put(notes.key, new Response(body, { headers }));
  const all = await store.keys();
  await Promise.all(all.slice(0, -KEPT_MAX).map((old) => store.delete(old)));
  // A purge deletes the store that was opened for this request, and takes the response with it.
  return Boolean(await caches.match(notes.key, { cacheName: STORE }));
}

/** @param {Came} answer */
function respond({ head, body }) {
  const [status, fields] = split(head, "\n");
  const isBodyless = [204, 205, 304].includes(Number(status));
  return new Response(isBodyless ? null : body, { status: Number(status), headers: headersOf(fields) });
}

/** @param {Request} request */
const head = (request) =>
  `${request.method} /${addressOf(request).slice(folder.length)}\n${lines(request.headers)}`;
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
