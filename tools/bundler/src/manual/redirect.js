// Opens the page that the only link names. The successor has the headings of this page, so an anchor is kept.
location.replace(new URL(location.hash || document.links[0].hash, document.links[0].href));
