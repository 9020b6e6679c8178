// Some hosts serve a folder's page without adding the final slash, and each relative address would then miss.
// A redirect could run in a circle with a host that removes the slash, so only the address changes.
if (/^http/.test(location.protocol) && !/(\/|\/index|\.html?)$/i.test(location.pathname)) {
  history.replaceState(history.state, "", `${location.origin}${location.pathname}/${location.search}${location.hash}`);
}
