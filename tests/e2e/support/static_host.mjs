// A host of plain files that sets no headers of its own, with the site under a sub-path: what
// the site meets on a pages host.
import { createReadStream, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";

const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".webp": "image/webp",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
};

// Serves `folder` under `prefix`, and adds no slash to a folder's address. Returns its address and its end. Each
// file waits for what `before` says of its path; where that is false, there is no such file, and where
// it is "hang up", the connection is lost.
export async function serveFolder(folder, prefix, before = () => true) {
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, "http://host").pathname;
    const isThere = await before(path);
    if (isThere === "hang up") {
      response.destroy();
      return;
    }
    const file = path.startsWith(prefix)
      ? join(folder, normalize(`/${path.slice(prefix.length)}`))
      : undefined;
    const page = file && isFolder(file) ? join(file, "index.html") : file;
    if (!isThere || !page || !isFile(page)) {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("not found");
      return;
    }
    response.writeHead(200, { "Content-Type": TYPES[extname(page)] ?? "application/octet-stream" });
    createReadStream(page).pipe(response);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  // A test that fails before it closes its host must not keep the others waiting.
  server.unref();
  return {
    url: `http://127.0.0.1:${server.address().port}${prefix}`,
    close: () =>
      new Promise((resolve) => {
        server.close(resolve);
        server.closeAllConnections();
      }),
  };
}

const kind = (path) => statSync(path, { throwIfNoEntry: false });
const isFile = (path) => kind(path)?.isFile() ?? false;
const isFolder = (path) => kind(path)?.isDirectory() ?? false;
