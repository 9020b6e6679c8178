//! The keys of attributes, the current one first.

#[derive(Clone, Copy)]
pub enum Key {
    Service,
    SpanKind,
    Host,
    Port,
    SocketHost,
    SocketPort,
    PeerService,
    HttpMethod,
    Route,
    Url,
    Path,
    GraphqlOperation,
    RpcSystem,
    RpcService,
    RpcMethod,
    DbSystem,
    DbName,
    DbOperation,
    DbStatement,
    DbConnection,
    Broker,
    MessageOperation,
    MessageOperationName,
    Destination,
}

impl Key {
    pub const COUNT: usize = Key::Destination as usize + 1;

    pub fn of(key: &str) -> Option<Key> {
        Some(match key {
            "service.name" => Key::Service,
            "span.kind" => Key::SpanKind,

            "server.address" | "net.peer.name" | "peer.hostname" | "http.host" => Key::Host,
            "server.port" | "net.peer.port" | "peer.port" => Key::Port,
            "network.peer.address"
            | "server.socket.address"
            | "net.sock.peer.addr"
            | "net.sock.peer.name"
            | "net.peer.ip"
            | "peer.ipv4"
            | "peer.ipv6" => Key::SocketHost,
            "network.peer.port" | "server.socket.port" | "net.sock.peer.port" => Key::SocketPort,
            "service.peer.name" | "peer.service" => Key::PeerService,

            "http.request.method" | "http.method" => Key::HttpMethod,
            "http.route" => Key::Route,
            "url.full" | "http.url" => Key::Url,
            "url.path" | "http.target" | "http.path" => Key::Path,
            "graphql.operation.name" => Key::GraphqlOperation,

            "rpc.system.name" | "rpc.system" => Key::RpcSystem,
            "rpc.service" => Key::RpcService,
            "rpc.method" => Key::RpcMethod,

            "db.system.name" | "db.system" | "db.type" => Key::DbSystem,
            "db.namespace" | "db.name" | "db.instance" => Key::DbName,
            "db.operation.name" | "db.operation" => Key::DbOperation,
            "db.query.text" | "db.statement" | "sql.query" | "cassandra.query" => Key::DbStatement,
            "db.connection_string" | "peer.address" => Key::DbConnection,

            "messaging.system" => Key::Broker,
            "messaging.operation.type" | "messaging.operation" => Key::MessageOperation,
            "messaging.operation.name" => Key::MessageOperationName,
            "messaging.destination.name"
            | "messaging.destination"
            | "messaging.source.name"
            | "message_bus.destination"
            | "kafka.topic"
            | "jms.queue"
            | "jms.topic" => Key::Destination,
            _ => return None,
        })
    }
}
