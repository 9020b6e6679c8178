// Unique ids with a rare bug: n5 loses its count if it crashes after exactly seven ids.
function start(node) {
  if (node.id === "n5" && node.disk.count === 7) node.disk.count = 0;
}

function request(node, req) {
  node.disk.count = (node.disk.count ?? 0) + 1;
  node.reply(req, { id: `${node.id}-${node.disk.count}` });
}
