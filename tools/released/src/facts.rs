//! The facts of a crate's items: their signatures as public-api writes them, and what a signature does not show.

use std::collections::HashSet;
use std::fs;
use std::path::Path;

use anyhow::Result;
use rustdoc_types::{
    Attribute, Crate, GenericParamDefKind, Id, Impl, Item, ItemEnum, StructKind, Type, VariantKind,
};

use crate::list::{IS, List, REQUIRES};
use crate::paths::Names;

/// Traits that the compiler implements, but that no program on stable Rust can name.
const UNSTABLE: [&str; 4] = ["Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin"];

/// Adds the facts of the crate's own items. public-api reads only files, so it needs a scratch file.
pub fn add(mut krate: Crate, names: &Names, scratch: &Path, list: &mut List) -> Result<()> {
    rename(&mut krate, names);
    for (id, name) in &names.own {
        list.add(name, shape(&krate, &krate.index[id]));
    }
    prune(&mut krate, names);
    fs::write(scratch, serde_json::to_string(&krate)?)?;
    let api = public_api::Builder::from_rustdoc_json(scratch).sorted(false).build()?;
    fs::remove_file(scratch)?;

    // Unsorted, each item is followed by its members, and each `impl` by its own.
    let (mut name, mut header) = ("", String::new());
    for line in api.items() {
        let Some(parent) = line.parent_id() else { continue };
        if parent == krate.root {
            name = &names.own[&line.id()];
        }
        let item = &krate.index[&line.id()];
        let (text, own) = within_module(&line.to_string(), name);
        match (&item.inner, &krate.index[&parent].inner) {
            (ItemEnum::Impl(block), _) if block.is_synthetic => {
                list.add(name, [implements(&sort_conditions(&text), own)]);
            }
            (ItemEnum::Impl(block), _) => {
                list.add(name, block.trait_.is_some().then(|| implements(&text, own)));
                header = text;
            }
            // The trait has the signatures. Only its associated types are the implementer's choice.
            (inner, ItemEnum::Impl(Impl { trait_: Some(_), .. })) => {
                let is_type = matches!(inner, ItemEnum::AssocType { .. });
                list.add(name, is_type.then(|| format!("{header} {{ {text} }}")));
            }
            (_, ItemEnum::Impl(block)) if !block.generics.params.is_empty() => {
                list.add(name, signature(item, &format!("{header} {{ {text} }}")));
            }
            _ => list.add(name, signature(item, &text)),
        }
    }
    Ok(())
}

/// A line as the module of the named item would write it, and the item's name there.
fn within_module<'a>(line: &str, name: &'a str) -> (String, &'a str) {
    let path = name.rsplit(' ').next().unwrap_or(name);
    let (module, own) = path.rsplit_once("::").unwrap_or_default();
    (line.replacen("pub ", "", 1).replace(&format!("{module}::"), ""), own)
}

/// The header of a trait's `impl`, in short where it has no conditions.
fn implements(header: &str, own: &str) -> String {
    match header.split(' ').collect::<Vec<_>>()[..] {
        ["impl", name, "for", implementer] if implementer == own => format!("{IS}{name}"),
        _ => header.to_owned(),
    }
}

/// The header of an auto trait's `impl`, whose conditions come in an order of the compiler's choice.
fn sort_conditions(header: &str) -> String {
    let Some((start, conditions)) = header.split_once(" where ") else { return header.to_owned() };
    let mut conditions: Vec<&str> = conditions.split(", ").collect();
    conditions.sort_unstable();
    format!("{start} where {}", conditions.join(", "))
}

/// A signature. That a function is `const` is a fact of its own, so that it may become so.
fn signature(item: &Item, text: &str) -> Vec<String> {
    match &item.inner {
        ItemEnum::Function(function) if function.header.is_const => {
            vec![text.replacen("const fn ", "fn ", 1), format!("const fn {}", name(item))]
        }
        _ => vec![text.to_owned()],
    }
}

/// The facts that an addition can break: all the fields of a literal, all the variants of a `match`, and all that
/// an implementer has to write.
fn shape(krate: &Crate, item: &Item) -> Vec<String> {
    let items = |ids: &[Id]| ids.iter().map(|id| &krate.index[id]).collect::<Vec<_>>();
    let is_exhaustive = |item: &Item| !item.attrs.contains(&Attribute::NonExhaustive);
    let literal = |item: &Item, fields: &[Id]| {
        let mut fields: Vec<String> = items(fields).into_iter().map(name).collect();
        fields.sort();
        is_exhaustive(item).then(|| format!("literal {} {{ {} }}", name(item), fields.join(", ")))
    };
    let mut facts = defaults(item);
    match &item.inner {
        ItemEnum::Struct(content) => match &content.kind {
            StructKind::Plain { fields, has_stripped_fields: false } => {
                facts.extend(literal(item, fields));
            }
            StructKind::Unit => facts.push(format!("literal {}", name(item))),
            _ => {}
        },
        ItemEnum::Enum(content) => {
            let variants = items(&content.variants);
            for variant in &variants {
                if let ItemEnum::Variant(content) = &variant.inner
                    && let VariantKind::Struct { fields, .. } = &content.kind
                {
                    facts.extend(literal(variant, fields));
                }
            }
            if is_exhaustive(item) {
                // In their order, which casts and comparisons show.
                let names: Vec<String> = variants.into_iter().map(name).collect();
                facts.push(format!("match {}", names.join(" | ")));
            }
        }
        ItemEnum::Trait(content) => {
            let required = items(&content.items).into_iter().filter(|item| is_required(item));
            facts.extend(required.map(|item| format!("{REQUIRES}{}", name(item))));
            facts.extend(content.is_dyn_compatible.then(|| "dyn compatible".to_owned()));
        }
        _ => {}
    }
    facts
}

/// The defaults of an item's parameters, which its signature leaves out.
fn defaults(item: &Item) -> Vec<String> {
    let generics = match &item.inner {
        ItemEnum::Struct(content) => &content.generics,
        ItemEnum::Enum(content) => &content.generics,
        ItemEnum::Trait(content) => &content.generics,
        ItemEnum::TypeAlias(content) => &content.generics,
        _ => return Vec::new(),
    };
    let default = |kind: &GenericParamDefKind| match kind {
        GenericParamDefKind::Type { default, .. } => default.as_ref().map(type_name),
        GenericParamDefKind::Const { default, .. } => default.clone(),
        GenericParamDefKind::Lifetime { .. } => None,
    };
    let parameters = generics.params.iter();
    parameters
        .filter_map(|it| Some(format!("default {} = {}", it.name, default(&it.kind)?)))
        .collect()
}

/// A type's name without its path and its arguments.
fn type_name(of: &Type) -> String {
    match of {
        Type::ResolvedPath(path) => path.path.rsplit("::").next().unwrap_or_default().to_owned(),
        Type::Generic(name) | Type::Primitive(name) => name.clone(),
        Type::Tuple(parts) => {
            format!("({})", parts.iter().map(type_name).collect::<Vec<_>>().join(", "))
        }
        _ => "_".to_owned(),
    }
}

/// An item's name without its path.
fn name(item: &Item) -> String {
    item.name.as_deref().and_then(|path| path.rsplit("::").next()).unwrap_or_default().to_owned()
}

fn is_required(item: &Item) -> bool {
    match &item.inner {
        ItemEnum::Function(function) => !function.has_body,
        ItemEnum::AssocConst { value, .. } => value.is_none(),
        ItemEnum::AssocType { type_, .. } => type_.is_none(),
        _ => false,
    }
}

/// Takes out what no program can rely on, and what follows from other facts.
fn prune(krate: &mut Crate, names: &Names) {
    krate.index.retain(|_, item| {
        let ItemEnum::Impl(block) = &item.inner else { return true };
        let name = block.trait_.as_ref().and_then(|path| names.paths.get(&path.id));
        let is_unstable = name.is_some_and(|name| UNSTABLE.contains(&name.as_str()));
        !(block.is_negative || block.blanket_impl.is_some() || is_unstable)
    });
    let mut listed_with_types = HashSet::<Id>::new();
    for item in krate.index.values_mut() {
        match &mut item.inner {
            ItemEnum::Enum(content) => listed_with_types.extend(&content.impls),
            ItemEnum::Struct(content) => {
                listed_with_types.extend(&content.impls);
                if let StructKind::Tuple(fields) = &content.kind
                    && fields.iter().all(Option::is_none)
                {
                    content.kind = StructKind::Unit;
                }
            }
            _ => {}
        }
    }
    for item in krate.index.values_mut() {
        if let ItemEnum::Trait(content) = &mut item.inner {
            content.implementations.retain(|id| !listed_with_types.contains(id));
        }
    }
}

/// Puts all public items into a root without a name, each called by its whole path. So public-api writes each
/// once, and with that path.
fn rename(krate: &mut Crate, names: &Names) {
    for (id, summary) in &mut krate.paths {
        summary.path = vec![names.paths[id].clone()];
    }
    let mut items = Vec::new();
    for (id, name) in &names.own {
        if let Some(item) = krate.index.get_mut(id)
            && !matches!(item.inner, ItemEnum::Macro(_))
        {
            item.name = name.rsplit(' ').next().map(str::to_owned);
            items.push(*id);
        }
    }
    if let Some(Item { name, inner: ItemEnum::Module(root), .. }) = krate.index.get_mut(&krate.root)
    {
        (*name, root.items) = (None, items);
    }
}
