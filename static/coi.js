// The site's service worker; static/register.js starts it. A scope can have only one, so it has two jobs.
//
// It adds the headers of cross-origin isolation where a static host cannot set them.
//
// It keeps files of one release for use without a connection. A file is kept only if it has the digest that
// this release lists, so a store never holds two versions, nor any answer of a companion.
//
// Another app may take over the address. The worker leaves that app's pages as they are, and removes itself.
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
// Of that time, the host gets so much to show that it has another site.
const PROBE_MS = 1000;
// How the pages of the app begin (index.html), and within how many bytes.
const PAGE_MARK = "data-faultline";
const MARK_BYTES = 160;
const ISOLATION = {
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Embedder-Policy": "require-corp",
  "Cross-Origin-Resource-Policy": "same-origin",
};

// A page that was opened before the worker removed itself still sends its requests here.
let isRemoved = false;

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
  if (isRemoved || file === undefined || (request.cache === "only-if-cached" && request.mode !== "same-origin")) {
    return;
  }
  if (request.method === "GET" && digests.has(file)) {
    event.respondWith(serve(event, file).then((response) => isolatedIfOwn(event, file, response)));
  } else if (request.method === "GET" && (request.mode === "navigate" || file === "worker.js")) {
    event.respondWith(fetch(request).then((response) => isolatedIfOwn(event, file, response)));
  }
});

// Only the app's pages and its worker need the headers. Any other page may be that of a new site.
/** @param {FetchEvent} event @param {string} file @param {Response} response */
async function isolatedIfOwn(event, file, response) {
  if (event.request.mode !== "navigate") {
    const isOwnWorker = file === "worker.js" && (await response.clone().text()).includes("module_or_path");
    return isOwnWorker ? isolated(response) : response;
  }
  if ((await beginning(response)).includes(PAGE_MARK)) {
    return isolated(response);
  }
  event.waitUntil(leaveIfGone());
  return response;
}

// The first bytes of a page. The rest may take long to come.
/** @param {Response} response */
async function beginning(response) {
  const isPage = response.headers.get("content-type")?.includes("html");
  const reader = isPage ? response.clone().body?.getReader() : undefined;
  let text = "";
  while (reader && text.length < MARK_BYTES) {
    const { value } = await reader.read();
    if (!value) {
      break;
    }
    text += new TextDecoder().decode(value.subarray(0, MARK_BYTES));
  }
  reader?.cancel().catch(() => {});
  return text;
}

// Removes this worker and its stores if the host says that it lacks this script, or answers with something else. A
// host that is out of reach, fails or wants a login says neither.
async function leaveIfGone() {
  const answer = await fetch(location.href, { cache: "no-store" }).catch(() => {});
  const script = answer?.ok ? await answer.text().catch(() => PAGE_MARK) : undefined;
  if (script === undefined ? ![404, 410].includes(answer?.status ?? 0) : script.includes(PAGE_MARK)) {
    return false;
  }
  isRemoved = true;
  await registration.unregister();
  const stores = await caches.keys().catch(() => []);
  await Promise.all(stores.filter((name) => name.startsWith(STORES) || name === WANTED).map((name) => caches.delete(name)));
  return true;
}

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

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
    const good = asked.then((came) => (came.status < 500 ? came : undefined), () => kept);
    const came = await Promise.race([good, sleep(PATIENCE_MS - PROBE_MS)]);
    // A new site may be slow or fail too, and the kept page must not hide it.
    const fallback = async () => ((await Promise.race([leaveIfGone(), sleep(PROBE_MS)])) ? asked : kept);
    return came instanceof Response ? came : fallback();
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
  const headers = new Headers(response.headers);
  for (const [name, value] of Object.entries(ISOLATION)) {
    // The companion lets other sites frame its pages.
    if (name !== "Cross-Origin-Resource-Policy" || !headers.has(name)) {
      headers.set(name, value);
    }
  }
  const { status, statusText } = response;
  return new Response(response.body, { status, statusText, headers });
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
