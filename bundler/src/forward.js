// The page `lab/SLUG/` of a site without static pages. A link to a run has its route in the fragment.
{
  const own = `#/lab/${location.pathname.split("/").at(-2)}`;
  location.replace(`../../${location.search}${location.hash.startsWith("#/") ? location.hash : own}`);
}
