//! The code editor of the lab own-protocol: `static/editor.js`, and the modules that it imports from an npm package.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::page;

/// The lab that loads the editor, and the root of the code that does so.
pub const LAB: &str = "own-protocol";
pub const COLUMN: &str = "page_tools_own_protocol";

const PACKAGE: &str = npm_packages::EDITOR;

/// Our module, in `static` and in the editor's folder of the site.
const MODULE: &str = "editor.js";
const FOLDER: &str = "editor";

/// How our module names the package's files, so that their types can be checked.
const IN_PACKAGE: &str = "../node_modules/prism-code-editor/dist/";

/// Puts the editor into the site, and returns the addresses of its files. Without the package there are none, and the
/// lab has a plain field.
pub fn copy(root: &Path, target: &Path, site: &Path) -> Result<Vec<String>> {
    match npm_packages::folder(root, &target.join("npm"), PACKAGE) {
        Ok(package) => {
            copy_modules(&read(&root.join("static").join(MODULE))?, &package.join("dist"), site)
        }
        Err(why) => {
            eprintln!("warning: the lab {LAB} gets no code editor: {why}");
            Ok(Vec::new())
        }
    }
}

fn copy_modules(own: &str, package: &Path, site: &Path) -> Result<Vec<String>> {
    let layout = serde_json::to_string(&read(&package.join("layout.css"))?)?;
    let own = page::bare(own).replace(IN_PACKAGE, "./").replace("\"LAYOUT\"", &layout);
    let (mut left, mut found) =
        (vec![(MODULE.to_owned(), own)], BTreeSet::from([MODULE.to_owned()]));
    while let Some((name, text)) = left.pop() {
        for import in text.lines().filter_map(imported) {
            let import = resolve(&name, import)
                .with_context(|| format!("{name} imports {import}, which is not in {PACKAGE}"))?;
            if found.insert(import.clone()) {
                let text = read(&package.join(&import))?;
                left.push((import, text));
            }
        }
        let file = site.join(FOLDER).join(&name);
        fs::create_dir_all(file.parent().context("a file has a folder")?)?;
        // The site has no source maps.
        fs::write(file, text.split("//# sourceMappingURL=").next().unwrap_or_default())?;
    }
    Ok(found.iter().map(|name| format!("{FOLDER}/{name}")).collect())
}

/// The module that a line imports. The package writes each import on one line.
fn imported(line: &str) -> Option<&str> {
    let is_import =
        line.starts_with("import ") || line.starts_with("export ") && line.contains(" from \"");
    line.rsplit('"').nth(1).filter(|_| is_import)
}

/// The path in the package of what a module imports, unless that lies outside.
fn resolve(module: &str, import: &str) -> Option<String> {
    let mut path: Vec<&str> = module.split('/').collect();
    path.pop();
    for part in import.starts_with('.').then_some(import)?.split('/') {
        match part {
            "." => {}
            ".." => _ = path.pop()?,
            name => path.push(name),
        }
    }
    Some(path.join("/"))
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("could not read {}", file.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn copied(own: &str) -> (tempfile::TempDir, Result<Vec<String>>) {
        let folder = tempfile::tempdir().unwrap();
        let package = folder.path().join("dist");
        fs::create_dir_all(package.join("deep")).unwrap();
        for (file, text) in [
            ("layout.css", "a{content:\"\"}"),
            ("deep/a.js", "export { b } from \"../b.js\";\n//# sourceMappingURL=a.js.map"),
            ("b.js", "import \"./deep/a.js\";\nexport const b = \"./unused.js\";"),
            ("unused.js", ""),
        ] {
            fs::write(package.join(file), text).unwrap();
        }
        let files = copy_modules(own, &package, folder.path());
        (folder, files)
    }

    #[test]
    fn just_the_imported_modules_are_copied() {
        let (site, files) = copied(&format!("import \"{IN_PACKAGE}deep/a.js\";\nuse(\"LAYOUT\");"));
        assert_eq!(files.unwrap(), ["editor/b.js", "editor/deep/a.js", "editor/editor.js"]);
        let text = |name| read(&site.path().join(FOLDER).join(name)).unwrap();
        assert_eq!(text(MODULE), "import \"./deep/a.js\";\nuse(\"a{content:\\\"\\\"}\");");
        assert_eq!(text("deep/a.js"), "export { b } from \"../b.js\";\n");
    }

    #[test]
    fn an_import_from_outside_the_package_is_named() {
        for import in ["../b.js", "left-pad"] {
            let why = copied(&format!("import \"{import}\";")).1.unwrap_err().to_string();
            assert!(why.contains(import), "{why}");
        }
    }
}
