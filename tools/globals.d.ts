// What the checked scripts find around them, and types that several of their functions share.

// tools/splitter/src/loader.js: the build writes in what each root needs, and puts the file into the glue.
type Chunk = [file: string, integrity: string];
type Coming<T> = Record<string, Promise<T>>;
type Once = <T>(known: Coming<T>, key: string, begin: () => Promise<T>) => Promise<T>;
// The program names the function in its table that is to be called, and what that gets.
type Arrive = (root: string) => (tell: number, told: number) => Promise<void>;
declare const NEEDS: [digests: string[], roots: Record<string, number[]>];
declare const wasm: WebAssembly.Exports & { __indirect_function_table: WebAssembly.Table };

// static/edge.js: how it asks the program of the rules, crates/edge_worker.
type Ask = (...question: string[]) => Uint8Array<ArrayBuffer>;
type Rules = {
  memory: WebAssembly.Memory;
  room(bytes: number): number;
  answer(): number;
  place(): number;
};
// What is still to be done once there is an answer.
type Later = (more: Promise<unknown>) => void;
// A response with its head as text: from an origin, and for a client.
type Came = { head: string; body: ReadableStream | null };
type Answer = Came & { isKept: boolean };
// What the store has for a request, and which kind of miss it is otherwise.
type Found = { store: Cache; stored?: { key: string; head: string; response: Response }; miss: string };
type Renew = (ask: Ask, request: Request, found: Found) => Promise<Answer>;

// static/coi.js: the files of a release with their digests, and the places of those that each group needs.
type Release = {
  id: string;
  files: [address: string, digest?: string][];
  groups: Record<string, number[] | undefined>;
};
// static/register.js: what it asks of that worker, the answer, and what it offers to the app.
type Order = { group: string; addresses?: string[]; most?: number };
type Kept = { kept: number; total: number };
declare var faultlineOffline: {
  hasAll(): Promise<boolean>;
  keepAll(tell: (kept: number, total: number) => void): Promise<void>;
};

// What a service worker has and a page has not. The linter knows which file is which.
interface ExtendableEvent extends Event {
  waitUntil(done: Promise<unknown>): void;
}
interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
interface WindowEventMap {
  install: ExtendableEvent;
  activate: ExtendableEvent;
  fetch: FetchEvent;
  message: MessageEvent & ExtendableEvent;
}
declare const registration: ServiceWorkerRegistration;
declare const clients: { claim(): Promise<void> };
declare function skipWaiting(): Promise<void>;

// tools/bundler/src/start.js: the build writes in the names of the files and the size of the program.
declare const BYTES: number;
declare module "*/GLUE" {
  export default function init(options: { module_or_path: Promise<Response> }): Promise<typeof wasm>;
}
// static/loading.js: what the program's start reports to it.
declare var faultlineLoading: {
  reload(): void;
  onStart(): void;
  onProgress(bytes: { current: number; total: number }): void;
  onFailure(reason: unknown): void;
};
// What the program exports, for the end-to-end tests.
declare var wasmBindings: unknown;
