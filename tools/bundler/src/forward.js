// The page `lab/SLUG/` of a site without static pages. A link to a run has its route in the fragment.
{
  const at = location.pathname.lastIndexOf("/lab/");
  const own = `#${location.pathname.slice(at, location.pathname.lastIndexOf("/"))}`;
  const site = location.origin + location.pathname.slice(0, at + 1);
  location.replace(`${site}${location.search}${location.hash.startsWith("#/") ? location.hash : own}`);
}
