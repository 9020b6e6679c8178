//! The page itself: `index.html` with the files that it names, as Trunk would put them.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha384};

use crate::site::short_digest;
use crate::tag::Tag;
use crate::{bind, lab_page};

/// Where a visit begins.
pub const FILE: &str = "index.html";

/// The script that starts the program, with places for the names of its files.
const START: &str = include_str!("start.js");

/// All styles, in the site, until they are named by their contents.
pub const STYLE: &str = "style.css";

/// Puts all styles that the page names into one file of the site.
pub fn gather_styles(root: &Path, site: &Path) -> Result<()> {
    let mut styles = String::new();
    for tag in &Tag::all(&read(root, FILE)?)? {
        if tag.value("rel")? == "css" {
            styles += &read(root, tag.value("href")?)?;
        }
    }
    Ok(fs::write(site.join(STYLE), styles)?)
}

/// Copies what else the page names into the site, and returns the page without its lines of comment.
pub fn write(root: &Path, site: &Path) -> Result<String> {
    let html = read(root, FILE)?;
    let tags = Tag::all(&html)?;
    let mut styles = read(site, STYLE)?;
    fs::remove_file(site.join(STYLE))?;
    let mut page = String::new();
    let mut done = 0;
    for tag in &tags {
        page += &html[done..tag.place.start];
        done = tag.place.end;
        match tag.value("rel")? {
            // All styles come in one file, where the first of them stands.
            "css" if styles.is_empty() => {}
            "css" => {
                let file =
                    Named::write("style", "css", std::mem::take(&mut styles).as_bytes(), site)?;
                write!(
                    page,
                    "\n    <link rel=\"stylesheet\" href=\"./{}\" integrity=\"{}\">",
                    file.name, file.digest
                )?;
            }
            "copy-file" | "copy-dir" => copy(&root.join(tag.value("href")?), site)?,
            "inline" => page += &inline(&read(root, tag.value("href")?)?),
            "rust" => page += &start(site)?,
            other => bail!("index.html wants `{other}` of the bundler, which knows no such thing"),
        }
    }
    page += &html[done..];
    let is_comment = |line: &str| line.starts_with("<!-- ") && line.ends_with(" -->");
    let is_needed = |line: &str| !is_comment(line) || line == lab_page::LIST;
    Ok(page.split_inclusive('\n').filter(|line| is_needed(line.trim())).collect())
}

pub fn read(root: &Path, file: &str) -> Result<String> {
    fs::read_to_string(root.join(file)).with_context(|| format!("could not read {file}"))
}

/// A script in the page.
pub fn inline(script: &str) -> String {
    format!("\n    <script>{}</script>", bare(script))
}

/// A script without its indentation and its lines of comment. It must have no text of several lines.
pub fn bare(script: &str) -> String {
    let is_comment = |line: &str| {
        line.starts_with("//")
            || (line.starts_with("/**") && line.find("*/") == Some(line.len() - 2))
    };
    let code = script.lines().map(str::trim).filter(|line| !line.is_empty() && !is_comment(line));
    code.collect::<Vec<_>>().join("\n")
}

/// What starts the program, and lets the browser load all that it needs at once.
fn start(site: &Path) -> Result<String> {
    let take = |file: &str| -> Result<Vec<u8>> {
        let path = site.join(file);
        let bytes = fs::read(&path).with_context(|| format!("there is no {}", path.display()))?;
        fs::remove_file(path)?;
        Ok(bytes)
    };
    let program = take(bind::PROGRAM)?;
    let glue = Named::write("app", "js", &take(bind::GLUE)?, site)?;
    let bytes = program.len();
    let program = Named::write("app", "wasm", &program, site)?;
    let Named { name, digest } = &glue;
    let mut html = format!(
        "\n    <link rel=\"modulepreload\" href=\"./{name}\" crossorigin integrity=\"{digest}\">"
    );
    let Named { name, digest } = &program;
    // Chrome ignores `integrity` on this kind of preload, and warns. `loading.js` needs the digest to name a failure.
    write!(
        html,
        "\n    <link rel=\"preload\" href=\"./{name}\" as=\"fetch\" type=\"application/wasm\" \
         crossorigin data-integrity=\"{digest}\">"
    )?;
    let script = bare(START)
        .replace("GLUE", &glue.name)
        .replace("PROGRAM", &program.name)
        .replace("BYTES", &bytes.to_string());
    write!(html, "\n    <script type=\"module\">\n{script}</script>")?;
    Ok(html)
}

/// A file that is named by its contents.
struct Named {
    name: String,
    /// Its digest, with which a browser refuses other contents (Subresource Integrity).
    digest: String,
}

impl Named {
    fn write(stem: &str, extension: &str, contents: &[u8], site: &Path) -> Result<Self> {
        let name = format!("{stem}-{}.{extension}", short_digest(contents));
        fs::write(site.join(&name), contents)?;
        let digest = STANDARD.encode(Sha384::digest(contents));
        Ok(Self { name, digest: format!("sha384-{digest}") })
    }
}

/// Copies a file or a folder into a folder. A script comes without its comments.
fn copy(from: &Path, into: &Path) -> Result<()> {
    let to = into.join(from.file_name().context("a file has a name")?);
    if from.is_dir() {
        fs::create_dir_all(&to)?;
        return fs::read_dir(from)?.try_for_each(|entry| copy(&entry?.path(), &to));
    }
    let copied = match from.extension().is_some_and(|ending| ending == "js") {
        true => fs::read_to_string(from).and_then(|script| fs::write(to, bare(&script))),
        false => fs::copy(from, to).map(drop),
    };
    copied.with_context(|| format!("could not copy {}", from.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn made(head: &str) -> (tempfile::TempDir, Result<String>) {
        let folder = tempfile::tempdir().unwrap();
        let site = folder.path().join("site");
        fs::create_dir(&site).unwrap();
        for (file, text) in [
            (FILE, head),
            ("a.css", "a {}\n"),
            ("b.css", "b {}\n"),
            ("c.js", "// Why.\n  /** @type {C} */\n  let c;\n"),
            ("site/app.js", "glue"),
            ("site/app_bg.wasm", "program"),
        ] {
            fs::write(folder.path().join(file), text).unwrap();
        }
        let page = gather_styles(folder.path(), &site).and_then(|()| write(folder.path(), &site));
        (folder, page)
    }

    #[test]
    fn styles_come_in_one_file_and_scripts_stand_in_the_page() {
        let (folder, page) = made(
            "<head>\n    <link data-trunk rel=\"css\" href=\"a.css\">\n    <link data-trunk \
             rel=\"css\" href=\"b.css\">\n    <link data-trunk rel=\"inline\" href=\"c.js\">\n    \
             <link data-trunk rel=\"copy-file\" href=\"c.js\">\n</head>",
        );
        let page = page.unwrap();
        let (start, rest) = page.split_once("href=\"./").unwrap();
        assert_eq!(start, "<head>\n    <link rel=\"stylesheet\" ");
        let (style, rest) = rest.split_once('"').unwrap();
        let site = folder.path().join("site");
        assert_eq!(fs::read_to_string(site.join(style)).unwrap(), "a {}\nb {}\n");
        assert!(rest.ends_with(">\n    <script>let c;</script>\n</head>"), "{rest}");
        assert_eq!(fs::read_to_string(site.join("c.js")).unwrap(), "let c;");
    }

    #[test]
    fn of_the_comments_only_the_place_of_the_list_stays() {
        let (_folder, page) = made(&format!("<p>\n  <!-- Why. -->\n  {}\n", lab_page::LIST));
        assert_eq!(page.unwrap(), format!("<p>\n  {}\n", lab_page::LIST));
    }

    #[test]
    fn the_program_is_named_by_its_contents_wherever_it_is_named() {
        let (folder, page) = made("<link data-trunk rel=\"rust\" data-bin=\"x\">");
        let page = page.unwrap();
        let program = format!("app-{}.wasm", short_digest(b"program"));
        assert_eq!(page.matches(&program).count(), 2, "{page}");
        assert!(page.contains("total: 7 "), "{page}");
        assert!(page.contains("wasm\" crossorigin data-integrity=\"sha384-"), "{page}");
        assert!(folder.path().join("site").join(program).is_file());
        assert!(!folder.path().join("site/app_bg.wasm").exists());
    }

    #[test]
    fn what_is_not_there_is_named() {
        let (_folder, page) = made("<link data-trunk rel=\"css\" href=\"z.css\">");
        assert!(page.unwrap_err().to_string().contains("z.css"));
    }
}
