//! The stacks that a service may name. Each is a row of libraries, and each library gives some settings a default.
//!
//! The defaults are those of the named versions. `tests/reality` runs them, and has each piece of code in an application.

use super::Setting::{self, *};
use super::part::SECOND;

kernel::choices! {
    /// A stack, with its word in the file.
    pub enum Stack {
        Flask = "flask",
        Django = "django",
        Fastapi = "fastapi",
        Express = "express",
        Go = "go",
        Rails = "rails",
        Spring = "spring",
        Celery = "celery",
        Sidekiq = "sidekiq",
        Bullmq = "bullmq",
    }
}

/// A setting as a library has it.
#[derive(Clone, Copy, Debug)]
pub struct LibrarySetting {
    pub setting: Setting,
    /// Its default.
    pub value: u64,
    /// The library, with its version.
    pub library: &'static str,
    /// The way to change it, with code between backticks. `{n}`, `{ms}`, `{s}` and `{whole_s}` stand for the new
    /// value. It is empty if no fix changes the setting, or if the library has no way.
    pub code: &'static str,
}

/// A name with its version, and each setting with its default and its code.
type Library = (&'static str, &'static [(Setting, u64, &'static str)]);

/// The threads of async code, which has no limit.
const ASYNC: u64 = 100_000;

const GUNICORN_THREADS: Library =
    ("gunicorn 27", &[(Threads, 1, "`gunicorn --threads {n}`"), (Backlog, 2_048, "")]);
const GUNICORN_SYNC: Library = (
    "gunicorn 27",
    &[
        (Threads, 1, "`gunicorn --workers {n}`"),
        (Backlog, 2_048, ""),
        (RequestTimeout, 30 * SECOND, ""),
    ],
);
const SQLALCHEMY: Library = (
    "SQLAlchemy 2.1",
    &[
        (Pool, 15, "`create_engine(…, pool_size={n}, max_overflow=0)`"),
        (PoolTimeout, 30 * SECOND, ""),
        (LazyPool, 1, ""),
        (HoldConnection, 1, "`session.commit()` before the call"),
    ],
);
const DJANGO: Library = (
    "Django 5.2",
    &[
        (Pool, 0, "`\"OPTIONS\": {\"pool\": {\"max_size\": {n}}}`"),
        (HoldConnection, 1, "`connection.close()` before the call"),
    ],
);
const PSYCOPG: Library = (
    "psycopg 3.3",
    &[(
        DatabaseTimeout,
        0,
        "`tcp_user_timeout={ms} keepalives_idle=1 keepalives_interval=1` for a silent host, \
             and `statement_timeout={ms}` for a lock, though neither ends a call to a frozen \
             server",
    )],
);
const REQUESTS: Library = ("requests 2.34", &http(0, "`timeout={s}` in each call of `requests`"));
const REDIS_PY: Library =
    ("redis-py 8.2", &[(CacheTimeout, 5 * SECOND, "`Redis.from_url(…, socket_timeout={s})`")]);
const UVICORN: Library = ("uvicorn 0.58", &[(Threads, ASYNC, "")]);
const ASYNCPG: Library = (
    "asyncpg 0.32",
    &[
        (Pool, 10, "`create_pool(…, max_size={n})`"),
        (PoolTimeout, 0, ""),
        (
            DatabaseTimeout,
            0,
            "`create_pool(…, command_timeout={s})` and `pool.acquire(timeout={s})`",
        ),
    ],
);
const HTTPX: Library = ("httpx 0.29", &http(5 * SECOND, "`httpx.AsyncClient(timeout={s})`"));
const CELERY: Library = (
    "Celery 5.7",
    &[
        (Threads, 4, "`celery worker -c {n}`"),
        (
            AckEarly,
            1,
            "`acks_late=True, reject_on_worker_lost=True`, and on Redis a `visibility_timeout` \
             far below its hour",
        ),
        (Attempts, 1, "`autoretry_for=(Exception,), retry_backoff=True, max_retries=10`"),
        (DeadLetters, 0, ""),
    ],
);

const NODE: Library = ("Node 20", &[(Threads, ASYNC, "")]);
const PG: Library = (
    "pg 8.23",
    &[
        (Pool, 10, "`new Pool({ max: {n} })`"),
        (PoolTimeout, 0, ""),
        (LazyPool, 1, ""),
        (
            DatabaseTimeout,
            0,
            "`query_timeout: {ms}, statement_timeout: {ms}, connectionTimeoutMillis: {ms}` in \
             the pool",
        ),
    ],
);
/// Its 20 attempts to reconnect take about this long.
const IOREDIS: Library = (
    "ioredis 6.2",
    &[
        (CacheTimeout, 0, "`new Redis({ commandTimeout: {ms} })`"),
        (CacheReconnect, 70 * SECOND, "`new Redis({ enableOfflineQueue: false })`"),
    ],
);
const FETCH: Library =
    ("fetch of Node 20", &http(300 * SECOND, "`fetch(…, { signal: AbortSignal.timeout({ms}) })`"));
const BULLMQ: Library = (
    "BullMQ 6.9",
    &[
        (Threads, 1, "`new Worker(…, { concurrency: {n} })`"),
        (Attempts, 1, "`{ attempts: 10, backoff: { type: \"exponential\", delay: 1000 } }`"),
    ],
);

const GO: Library = ("Go 1.19", &[(Threads, ASYNC, "")]);
const NET_HTTP: Library =
    ("net/http of Go 1.19", &http(0, "`http.Client{Timeout: {ms} * time.Millisecond}`"));
const DATABASE_SQL: Library = (
    "database/sql of Go 1.19",
    &[
        (Pool, 0, "`db.SetMaxOpenConns({n})`"),
        (PoolTimeout, 0, ""),
        (LazyPool, 1, ""),
        (
            DatabaseTimeout,
            0,
            "`context.WithTimeout(ctx, {ms}*time.Millisecond)` with pgx, because lib/pq keeps \
             waiting for a silent host",
        ),
    ],
);

const PUMA: Library = ("Puma 5.6", &[(Threads, 5, "`puma -t {n}:{n}`"), (Backlog, 1_024, "")]);
const ACTIVE_RECORD: Library = (
    "Active Record 6.1",
    &[
        (Pool, 5, "`pool: {n}` in database.yml"),
        (PoolTimeout, 5 * SECOND, ""),
        (LazyPool, 1, ""),
        (
            HoldConnection,
            1,
            "`ActiveRecord::Base.connection_pool.release_connection` before the call",
        ),
        (
            DatabaseTimeout,
            0,
            "`tcp_user_timeout: {ms}, keepalives_idle: 1, keepalives_interval: 1` for a silent \
             host, and `variables: { statement_timeout: {ms} }` for a lock, though neither ends \
             a call to a frozen server",
        ),
    ],
);
const RUBY_HTTP: Library =
    ("Net::HTTP of Ruby 3.1", &http(60 * SECOND, "`Net::HTTP.start(…, read_timeout: {s})`"));
const REDIS_RB: Library = (
    "redis-rb 4.8",
    &[(CacheTimeout, 5 * SECOND, "`Redis.new(timeout: {s}, reconnect_attempts: 0)`")],
);
/// The delay is that of its first retries. Later ones wait longer.
const SIDEKIQ: Library = (
    "Sidekiq 6.4",
    &[
        (Threads, 10, "`sidekiq -c {n}`"),
        (
            AckEarly,
            1,
            "`setup_reliable_fetch!` of the gem gitlab-sidekiq-fetcher, or `super_fetch!` of \
             Sidekiq Pro (from its documents)",
        ),
        (Attempts, 26, ""),
        (RetryDelay, 20 * SECOND, ""),
    ],
);

/// It accepts 8,192 connections, and 100 more wait for that.
const TOMCAT: Library = (
    "Tomcat 9.0",
    &[(Threads, 200, "`maxThreads=\"{n}\"` in Tomcat"), (Backlog, 8_192 + 100 - 200, "")],
);
const HIKARI: Library = (
    "HikariCP 2.7",
    &[
        (Pool, 10, "`setMaximumPoolSize({n})` in HikariCP"),
        (PoolTimeout, 30 * SECOND, ""),
        (DatabaseReconnect, 30 * SECOND, ""),
    ],
);
const PGJDBC: Library = (
    "pgJDBC 42.5",
    &[(
        DatabaseTimeout,
        0,
        "`socketTimeout={whole_s}` for a silent host, `SET statement_timeout = {ms}` for a \
             lock, and `setConnectionTimeout(500)` with `setValidationTimeout(250)` in HikariCP",
    )],
);
const JDK_HTTP: Library = (
    "HttpClient of JDK 17",
    &http(0, "`HttpRequest.newBuilder(…).timeout(Duration.ofMillis({ms}))`"),
);

/// An HTTP client calls services and third-party APIs alike.
const fn http(timeout: u64, code: &'static str) -> [(Setting, u64, &'static str); 2] {
    [(ServiceTimeout, timeout, code), (ThirdPartyTimeout, timeout, code)]
}

impl super::Part {
    /// Whether only the file format's default ends the calls of a service to third-party APIs.
    pub fn has_assumed_timeout(&self) -> bool {
        self.stack.is_none()
            && self.get(ThirdPartyTimeout) == self.defaults().get(ThirdPartyTimeout)
    }
}

impl Stack {
    fn row(self) -> (&'static str, &'static [Library]) {
        match self {
            Stack::Flask => ("Flask", &[GUNICORN_THREADS, SQLALCHEMY, PSYCOPG, REDIS_PY, REQUESTS]),
            Stack::Django => ("Django", &[GUNICORN_SYNC, DJANGO, PSYCOPG, REDIS_PY, REQUESTS]),
            Stack::Fastapi => ("FastAPI", &[UVICORN, ASYNCPG, REDIS_PY, HTTPX]),
            Stack::Express => ("Express", &[NODE, PG, IOREDIS, FETCH]),
            Stack::Go => ("Go", &[GO, DATABASE_SQL, NET_HTTP]),
            Stack::Rails => ("Rails", &[PUMA, ACTIVE_RECORD, REDIS_RB, RUBY_HTTP]),
            Stack::Spring => ("Spring", &[TOMCAT, HIKARI, PGJDBC, JDK_HTTP]),
            Stack::Celery => ("Celery", &[CELERY, PSYCOPG, REDIS_PY, REQUESTS]),
            Stack::Sidekiq => ("Sidekiq", &[SIDEKIQ, ACTIVE_RECORD, REDIS_RB, RUBY_HTTP]),
            Stack::Bullmq => ("BullMQ", &[BULLMQ, PG, IOREDIS, FETCH]),
        }
    }

    /// Its name as its makers spell it.
    pub fn label(self) -> &'static str {
        self.row().0
    }

    pub fn settings(self) -> impl Iterator<Item = LibrarySetting> {
        self.row().1.iter().flat_map(|&(library, settings)| {
            settings.iter().map(move |&(setting, value, code)| LibrarySetting {
                setting,
                value,
                library,
                code,
            })
        })
    }

    pub fn setting(self, setting: Setting) -> Option<LibrarySetting> {
        self.settings().find(|own| own.setting == setting)
    }
}
