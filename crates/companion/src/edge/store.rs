//! The cache's store: responses by site, address and variant. Its size in bytes is limited. The cache library decides
//! what to evict (CLOCK-Pro, which remembers evicted keys).

use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use axum::http::HeaderMap;
use http_cache::policy::{Fields, vary};
use quick_cache::sync::Cache;
use quick_cache::{DefaultHashBuilder, Equivalent, OptionsBuilder, Weighter};

use super::fields::Map;
use super::forwarding::is_proxy_field;
use super::stored::Stored;

/// The overhead of an entry in bytes: keys, pointers and the library's own record.
const ENTRY_BYTES: usize = 256;
/// What an average entry weighs, to size the library's tables.
const ENTRY_BYTES_TYPICAL: u64 = 8 * 1024;
/// The parts of the store, each with a lock and a share of the bytes of its own.
const SHARDS: usize = 4;

/// The key of an entry: site, path and query, and the variant if the response varies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Key {
    site: Box<str>,
    path: Box<str>,
    variant: Box<[u8]>,
}

/// The same, borrowed.
#[derive(Clone, Copy)]
struct KeyRef<'a>(&'a str, &'a str, &'a [u8]);

impl Hash for KeyRef<'_> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.hash(state);
        self.1.hash(state);
        self.2.hash(state);
    }
}

impl Hash for Key {
    fn hash<H: Hasher>(&self, state: &mut H) {
        KeyRef(&self.site, &self.path, &self.variant).hash(state);
    }
}

impl Equivalent<Key> for KeyRef<'_> {
    fn equivalent(&self, key: &Key) -> bool {
        self.0 == &*key.site && self.1 == &*key.path && self.2 == &*key.variant
    }
}

impl Key {
    fn new(site: &str, path: &str, variant: &[u8]) -> Self {
        Self { site: site.into(), path: path.into(), variant: variant.into() }
    }

    /// Scheme and host.
    pub fn site(&self) -> &str {
        &self.site
    }

    /// Path and query.
    pub fn path(&self) -> &str {
        &self.path
    }
}

/// The value of a key.
#[derive(Debug, Clone)]
enum Entry {
    /// The entry under a path without a site.
    Root(Arc<Root>),
    /// A response.
    Response(Arc<Stored>),
    /// The response varies, so its variants have keys of their own.
    Varies(Arc<Varies>),
    /// A hit-for-miss mark: the last response was private, so requests are not coalesced until then. They take the
    /// relay if that could have passed the response on.
    Private { until_ms: i64, is_relayed: bool },
}

/// The entry of the site for which a path was stored first; most edges have no other site.
#[derive(Debug)]
struct Root {
    site: Box<str>,
    entry: Entry,
    /// The keys of other sites contain this number, so that a purge of the path makes them all unreachable.
    number: u64,
}

/// The header fields by which the responses to an address vary.
#[derive(Debug)]
struct Varies {
    names: Vec<String>,
    /// A unique number in the variants' keys. Removing this entry makes them all unreachable.
    number: u64,
}

#[derive(Debug, Clone)]
struct Weight;

impl Weighter<Key, Entry> for Weight {
    fn weight(&self, key: &Key, entry: &Entry) -> u64 {
        let own = match entry {
            Entry::Root(root) => return self.weight(key, &root.entry) + root.site.len() as u64,
            Entry::Response(stored) => stored.bytes(),
            Entry::Varies(varies) => varies.names.iter().map(|name| name.len() + 24).sum(),
            Entry::Private { .. } => 0,
        };
        (ENTRY_BYTES + key.site.len() + key.path.len() + key.variant.len() + own) as u64
    }
}

/// What the store has for a request.
#[derive(Debug)]
pub struct Found {
    /// The key of a response to it, as far as that is known.
    pub key: Key,
    /// The stored response.
    pub stored: Option<Arc<Stored>>,
    /// Whether there are responses for other requests to this address.
    pub varies: bool,
    /// Until when responses to it count as being for one client alone, if they do.
    pub private_until_ms: Option<i64>,
}

/// The responses.
#[derive(Debug)]
pub struct Store {
    entries: Cache<Key, Entry, Weight>,
    numbers: AtomicU64,
}

impl Store {
    /// An empty one, for so many bytes.
    pub fn new(bytes_max: u64) -> Self {
        let options = OptionsBuilder::new()
            .shards(SHARDS)
            .weight_capacity(bytes_max)
            .estimated_items_capacity((bytes_max / ENTRY_BYTES_TYPICAL).max(64) as usize)
            .build()
            .expect("all that has to be said is said");
        let entries =
            Cache::with_options(options, Weight, DefaultHashBuilder::default(), Default::default());
        Self { entries, numbers: AtomicU64::new(1) }
    }

    /// The largest entry that has room.
    pub fn entry_bytes_max(&self) -> u64 {
        // The library evicts an entry that would fill a shard alone.
        self.entries.shard_capacity() / 2
    }

    /// Bytes that are held.
    pub fn bytes(&self) -> u64 {
        self.entries.weight()
    }

    /// The entry for an address of a site.
    fn entry(&self, site: &str, path: &str) -> Option<Entry> {
        let root = self.root(path)?;
        if *root.site == *site {
            return Some(root.entry.clone());
        }
        self.entries.get(&KeyRef(site, path, &root.number.to_le_bytes()))
    }

    fn root(&self, path: &str) -> Option<Arc<Root>> {
        match self.entries.get(&KeyRef("", path, &[]))? {
            Entry::Root(root) => Some(root),
            _ => None,
        }
    }

    /// Puts an entry where [`Self::entry`] finds it, or a variant under its own key.
    fn put(&self, key: Key, entry: Entry) {
        if !key.variant.is_empty() {
            return self.entries.insert(key, entry);
        }
        let number = match self.root(&key.path) {
            Some(root) if root.site != key.site => {
                return self.put(Key { variant: root.number.to_le_bytes().into(), ..key }, entry);
            }
            Some(root) => root.number,
            None => self.numbers.fetch_add(1, Ordering::Relaxed),
        };
        let root = Root { site: key.site, entry, number };
        self.entries.insert(Key::new("", &key.path, &[]), Entry::Root(Arc::new(root)));
    }

    /// The response for a request as the client sent it: what a hit needs, and no more.
    pub fn get(&self, site: &str, path: &str, request: &impl Fields) -> Option<Arc<Stored>> {
        let entry = match self.entry(site, path)? {
            // Proxy fields that a client has sent must not select a variant.
            Entry::Varies(varies) if !varies.names.iter().any(|name| is_proxy_field(name)) => {
                self.entries.get(&KeyRef(site, path, &varies.variant(request)))?
            }
            entry => entry,
        };
        if let Entry::Response(stored) = entry { Some(stored) } else { None }
    }

    /// Whether an address is marked for the relay at an instant.
    pub fn is_relayed(&self, site: &str, path: &str, at_ms: i64) -> bool {
        matches!(self.entry(site, path), Some(Entry::Private { until_ms, is_relayed: true }) if at_ms < until_ms)
    }

    /// Looks up a request before it goes to the origin.
    pub fn find(&self, site: &str, path: &str, request: &HeaderMap, now_ms: i64) -> Found {
        let mut key = Key::new(site, path, &[]);
        let mut entry = self.entry(site, path);
        if let Some(Entry::Varies(varies)) = &entry {
            key.variant = varies.variant(&Map(request)).into();
            entry = self.entries.get(&key);
        }
        let (stored, private_until_ms) = match entry {
            Some(Entry::Response(stored)) => (Some(stored), None),
            Some(Entry::Private { until_ms, .. }) if now_ms < until_ms => (None, Some(until_ms)),
            _ => (None, None),
        };
        Found { varies: !key.variant.is_empty(), key, stored, private_until_ms }
    }

    /// Keeps a response to a request for the site and path of a key.
    pub fn insert(&self, Key { site, path, .. }: &Key, request: &HeaderMap, stored: Arc<Stored>) {
        let names = vary::names(&Map(&stored.head.headers));
        let plain = Key::new(site, path, &[]);
        let varies = match self.entry(site, path) {
            Some(Entry::Varies(varies)) if varies.covers(&names, request) => varies,
            _ if names.is_empty() => return self.put(plain, Entry::Response(stored)),
            _ => {
                let number = self.numbers.fetch_add(1, Ordering::Relaxed);
                let varies = Arc::new(Varies { names, number });
                self.put(plain, Entry::Varies(Arc::clone(&varies)));
                varies
            }
        };
        self.put(Key::new(site, path, &varies.variant(&Map(request))), Entry::Response(stored));
    }

    /// Remembers until then that responses under this key are for one client alone.
    pub fn insert_private(&self, key: Key, until_ms: i64, is_relayed: bool) {
        self.put(key, Entry::Private { until_ms, is_relayed });
    }

    /// Removes the entries of one address, with all its sites and variants.
    pub fn remove(&self, path: &str) -> bool {
        self.entries.remove(&KeyRef("", path, &[])).is_some()
    }

    /// Removes all entries whose path and query match, and returns their number.
    pub fn remove_matching(&self, matches: impl Fn(&str) -> bool) -> usize {
        let removed = AtomicU64::new(0);
        self.entries.retain(|key, _| {
            let stays = !matches(&key.path);
            removed.fetch_add(u64::from(!stays), Ordering::Relaxed);
            stays
        });
        removed.into_inner() as usize
    }
}

impl Varies {
    /// Whether a response that varies by `names` is one more of these variants, and hides none of them (RFC 9111 §4.1).
    /// Origins often omit `Vary` if they did not compress, or if the request has none of those fields.
    fn covers(&self, names: &[String], request: &HeaderMap) -> bool {
        self.names == names
            || self.names.iter().filter(|name| *name != "accept-encoding").eq(names)
            || (names.is_empty() && !self.names.iter().any(|name| request.contains_key(name)))
    }

    fn variant(&self, request: &impl Fields) -> Vec<u8> {
        let mut variant = vary::variant(request, &self.names);
        variant.extend_from_slice(&self.number.to_le_bytes());
        variant
    }
}
