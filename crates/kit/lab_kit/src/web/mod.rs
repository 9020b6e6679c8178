//! Browser interfaces for tools and for *For real*, in *Play*.

#[cfg(feature = "view")]
pub mod browser;
#[cfg(feature = "view")]
pub mod clipboard;
#[cfg(feature = "view")]
pub mod download;
#[cfg(feature = "view")]
pub mod file;
#[cfg(feature = "view")]
pub mod indexed_db;
#[cfg(feature = "view")]
pub mod library;
#[cfg(feature = "view")]
pub mod real;
#[cfg(feature = "view")]
pub mod recorded;
pub mod table;
#[cfg(feature = "view")]
pub mod web_lock;
pub mod worker_job;
