// The site's service worker; static/register.js starts it. A scope can have only one, so it has two jobs.
//
// It adds the headers of cross-origin isolation where a static host cannot set them.
//
// It keeps files of one release for use without a connection. A file is kept only if it has the digest that
// this release lists, so a store never holds two versions, nor any answer of a companion.
"use strict";

// The bundler writes the release in: each file with its digest, unless its name ends with that, and which files
// each group needs.
/** @type {Release} */
const release = { id: "", files: [], groups: {} };

const site = registration.scope;
const digests = new Map(release.files.map(([file, digest]) => [file, digest ?? file.split(/[-.]/).at(-2)]));
// Stores belong to the whole host, which may have several sites in folders of their own.
const STORES = `faultline.site ${site} `;
const STORE = STORES + release.id;
// The names of the groups that were kept. The next release keeps the same ones.
const WANTED = `faultline.wanted ${site}`;
// A host that is silent for so long counts as out of reach, where a kept file can answer.
const PATIENCE_MS = 4000;
const ISOLATION = {
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Embedder-Policy": "require-corp",
  "Cross-Origin-Resource-Policy": "same-origin",
};

// Until all wanted files of this release are here, the previous worker goes on with its own.
addEventListener("install", (event) => {
  skipWaiting();
  event.waitUntil(release.id ? renew() : Promise.resolve());
});

addEventListener("activate", (event) => event.waitUntil(forgetOtherReleases().catch(() => {})));

addEventListener("message", (event) => {
  const answer = obey(event.data).catch((error) => ({ failure: error.message }));
  event.waitUntil(answer.then((it) => event.ports[0].postMessage(it)));
});

addEventListener("fetch", (event) => {
  const { request } = event;
  const file = fileOf(request.url);
  // A browser asks "only-if-cached" across modes in its developer tools; fetch would throw.
  if (file === undefined || (request.cache === "only-if-cached" && request.mode !== "same-origin")) {
    return;
  }
  if (request.method === "GET" && digests.has(file)) {
    event.respondWith(serve(event, file).then(isolated));
  } else if (request.mode === "navigate" || request.destination === "worker") {
    event.respondWith(fetch(request).then(isolated));
  }
});

// An address relative to the site, where it is within the site. A page has that of its folder.
/** @param {string} address */
function fileOf(address) {
  const [path] = address.split(/[?#]/);
  return path.startsWith(site) ? path.slice(site.length).replace(/(^|\/)index\.html$/, "$1") : undefined;
}

// A file that is named by its digest comes from the store. Any other comes from the host if it can, so that
// a new release is seen at once.
/** @param {FetchEvent} event @param {string} file */
async function serve(event, file) {
  const kept = await caches.match(site + file, { cacheName: STORE, ignoreVary: true }).catch(() => {});
  if (kept && file.includes(`-${digests.get(file)}.`)) {
    return kept;
  }
  const asked = fetch(event.request);
  if (kept) {
    /** @type {Promise<Response>} */
    const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, kept));
    return Promise.race([asked.then((came) => (came.status < 500 ? came : kept), () => kept), late]);
  }
  try {
    const came = await asked;
    event.waitUntil(put(file, came.clone()).catch(() => {}));
    return came;
  } catch (error) {
    if (!file.startsWith("lab/")) {
      throw error;
    }
    // The front page says in place that this lab could not be loaded.
    return Response.redirect(site + (new URL(event.request.url).hash || `#/${file.slice(0, -1)}`));
  }
}

/** @param {Response} response */
function isolated(response) {
  // An opaque or redirected-by-hand answer has no headers that could be set.
  if (response.status === 0) {
    return response;
  }
  const headers = new Headers(response.headers);
  for (const [name, value] of Object.entries(ISOLATION)) {
    // The companion lets other sites frame its pages.
    if (name !== "Cross-Origin-Resource-Policy" || !headers.has(name)) {
      headers.set(name, value);
    }
  }
  const { status, statusText } = response;
  const body = [101, 204, 205, 304].includes(status) ? null : response.body;
  return new Response(body, { status, statusText, headers });
}

// Keeps some addresses, and at most so many missing files of a group. Says how much of the group is kept.
/** @param {Order} order @returns {Promise<Kept>} */
async function obey({ group, addresses = [], most = Infinity }) {
  const files = filesOf(group);
  const loaded = addresses.flatMap((address) => fileOf(address) ?? []).filter((file) => digests.has(file));
  const missing = await missingOf(files);
  await Promise.all([...new Set([...missing.slice(0, most), ...(await missingOf(loaded))])].map(keep));
  if (missing.length <= most) {
    await (await caches.open(WANTED)).put(`${site}?${group}`, new Response());
    if (group === "all") {
      // A page that was opened before this worker started needs the store too.
      await clients.claim();
    }
  }
  return { kept: files.length - Math.max(missing.length - most, 0), total: files.length };
}

/** @param {string} group */
function filesOf(group) {
  const { files, groups } = release;
  const places = [...(groups.shell ?? []), ...(groups[group] ?? [])];
  return group === "all" ? [...digests.keys()] : [...new Set(places)].map((at) => files[at][0]);
}

/** @param {string[]} files */
async function missingOf(files) {
  const kept = new Set((await (await caches.open(STORE)).keys()).map(({ url }) => url));
  return files.filter((file) => !kept.has(site + file));
}

// Gets a file from an older store, else from the browser's cache, else from the host.
/** @param {string} file */
async function keep(file) {
  const address = site + file;
  const isKept =
    (await put(file, await caches.match(address, { ignoreVary: true }))) ||
    (await put(file, await fetch(address, { cache: "force-cache" }))) ||
    (await put(file, await fetch(address, { cache: "reload" })));
  if (!isKept) {
    throw new Error(`the host does not have “${file || "index.html"}” of this release`);
  }
}

// Stores a response if it is this release's file, and says whether it is.
/** @param {string} file @param {Response | undefined} response */
async function put(file, response) {
  if (!response?.ok) {
    return false;
  }
  const bytes = await response.arrayBuffer();
  const digest = new DataView(await crypto.subtle.digest("SHA-256", bytes)).getBigUint64(0);
  if (digest !== BigInt(`0x${digests.get(file)}`)) {
    return false;
  }
  const headers = new Headers(response.headers);
  // The body is unpacked.
  headers.delete("content-encoding");
  headers.delete("content-length");
  await (await caches.open(STORE)).put(site + file, new Response(bytes, { headers }));
  return true;
}

async function renew() {
  // Where stores are forbidden nothing was kept, and the worker still isolates.
  const wanted = await caches.open(WANTED).then((store) => store.keys(), () => []);
  const files = wanted.flatMap(({ url }) => filesOf(new URL(url).search.slice(1)));
  if (files.length > 0) {
    await Promise.all((await missingOf([...new Set(files)])).map(keep));
  }
}

async function forgetOtherReleases() {
  const others = (await caches.keys()).filter((name) => name.startsWith(STORES) && name !== STORE);
  await Promise.all(others.map((name) => caches.delete(name)));
}
