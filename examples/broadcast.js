// A broadcast with a bug: each node forwards a new value once, and never retries.
function start(node) {
  node.state.values = [];
}

function request(node, req) {
  if (req.type === "read") return node.reply(req, { messages: node.state.values });
  message(node, null, req.message);
  node.reply(req);
}

function message(node, from, value) {
  if (node.state.values.includes(value)) return;
  node.state.values.push(value);
  for (const peer of node.peers) node.send(peer, value);
}
