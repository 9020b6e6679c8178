//! What real tracers do, each with a neighbour that only looks like it.

use super::{answered, corrected, figures, import, of_traces};
use crate::Correction::{Kind, LeaveOut, Merge};
use crate::conventions::verbs;
use crate::span::Access;
use serde_json::{Value, json};

const GET: &str = "a.GET CLIENT db.system=redis";
const SET: &str = "a.SET CLIENT db.system=redis";
const SELECT: &str = "a.q CLIENT db.system=postgresql db.statement=SELECT+1";

/// A request whose calls run in turn. Each has `service.name`, kind and tags.
fn request(name: &str, calls: &[&str]) -> String {
    let call = |(at, call): (usize, &&str)| {
        let words: Vec<&str> = call.split(' ').collect();
        format!("{} 1 {} {} 2 {};", at + 2, words[..2].join(" "), 1 + 3 * at, words[2..].join(" "))
    };
    format!("1 0 a.{name} SERVER 0 {};", 3 * calls.len() + 2)
        + &calls.iter().enumerate().map(call).collect::<String>()
}

fn shown(traces: &[&str]) -> String {
    figures(&of_traces(traces).unwrap()).join("; ")
}

#[test]
fn commands_and_statements_read_or_write() {
    let [cache, store] = [verbs::of_cache, verbs::of_store];
    for (read, access, texts) in [
        (cache, Access::Write, "HINCRBY ? ?|zrem|GET a\nINCR b|evalsha"),
        (cache, Access::Read, "GET update|redis.hgetall|get_multi|MULTI\nGET a\nEXEC"),
        (cache, Access::Control, "SELECT 1|redis-connect|PING"),
        (
            store,
            Access::Write,
            "BatchWriteItem|bulkWrite|findOneAndUpdate|transactwriteitems|/* select */ DELETE FROM a|BEGIN; UPDATE a",
        ),
        (
            store,
            Access::Write,
            "WITH a AS (SELECT 1) INSERT INTO b|pg.query:INSERT shop|createIndexes",
        ),
        (
            store,
            Access::Read,
            "SELECT a FOR UPDATE|WITH a AS (SELECT 1 FOR UPDATE) SELECT 2|BatchGetItem|findByIndex|getUpdates",
        ),
        (
            store,
            Access::Control,
            "BEGIN|SET search_path = a|HikariDataSource.getConnection|pg-pool.connect",
        ),
        (
            store,
            Access::Write,
            "EXEC dbo.CloseOrder|{call reset(?)}|usp_commit_order|BEGIN shop.start(:1); END;",
        ),
        (store, Access::Read, "CALL get_orders(1)|BEGIN shop.find_order(:1); END;"),
        (
            store,
            Access::Control,
            "beginTransaction|sql.conn.reset_session|START TRANSACTION|isMaster",
        ),
    ] {
        texts.split('|').for_each(|text| assert_eq!(read(text), Some(access), "{text}"));
    }
}

#[test]
fn a_hit_is_a_request_without_the_calls_of_a_miss() {
    let [begin, commit] = ["BEGIN", "COMMIT"].map(|it| SELECT.replace("SELECT+1", it));
    let ratio = |hit: &[&str], miss: &[&str]| {
        let (hit, miss) = (request("x", hit), request("x", miss));
        shown(&[&hit, &hit, &miss, &hit])
            .split(", ")
            .find_map(|it| Some(it.split_once("hit ratio of redis ")?.1.to_owned()))
    };
    for (hit, miss) in [
        (&[GET][..], &[GET, &begin, SELECT, SELECT, &commit, SET][..]),
        (&[SELECT, GET, SELECT], &[SELECT, GET, SELECT, SET, SELECT]),
        (&[GET, SELECT], &[GET, SELECT, SELECT]),
        (&[GET, GET], &[GET, GET, "a.rates CLIENT", SET]),
    ] {
        assert_eq!(ratio(hit, miss).as_deref(), Some("0.75"), "{miss:?}");
    }
    assert_eq!(ratio(&[GET], &[GET, "b.y SERVER", SET]).as_deref(), Some("0.75 differs"));
    assert_eq!(ratio(&[GET, SELECT], &[GET, SELECT]), None);
}

#[test]
fn calls_in_one_millisecond_of_a_coarse_clock_run_in_turn() {
    let hit = "1 0 a.x SERVER 0 1.5; 2 1 a.GET CLIENT 1 0.2 db.system=redis";
    for (length, end) in [(0.3, 1), (7.5, 8)] {
        let miss = format!(
            "3 1 a.SELECT CLIENT 1 {length} db.system=mysql; {}; 4 1 a.SET CLIENT {end} 0.2 db.system=redis",
            hit.replace("1.5", "9.5")
        );
        assert!(shown(&[hit, &miss]).starts_with("x: hit ratio of redis 0.5,"));
    }
}

#[test]
fn two_spans_of_one_query_count_once_and_parallel_queries_twice() {
    for (other, count) in [
        ("1 a.SELECT CLIENT 5 20 db.statement=SELECT+a", 1),
        ("1 a.q CLIENT 2 48 db.statement=SELECT+a", 1),
        ("2 a.q CLIENT 5 20 db.statement=SELECT+a", 1),
        ("2 a.POST CLIENT 5 20 http.method=POST", 1),
        ("1 a.q CLIENT 5 20 db.statement=SELECT+a", 2),
        ("1 a.q CLIENT 1 50 db.statement=SELECT+a", 2),
        ("1 a.SELECT CLIENT 2 48 db.statement=SELECT+b", 2),
    ] {
        let spans = format!(
            "1 0 a.x SERVER 0 60; 2 1 a.q CLIENT 1 50 db.system=mysql db.statement=SELECT+a; 3 {other}"
        );
        assert_eq!(shown(&[&spans]), format!("x: reads of mysql {count}"), "{other}");
    }
    let parallel = [48, 51].map(|it| format!("1 0 a.x SERVER 0 60; 2 1 a.q CLIENT 1 50 db.statement=SELECT; 3 1 a.q CLIENT 2 {it} db.statement=SELECT"));
    assert_eq!(shown(&[&parallel[0], &parallel[1]]), "x: reads of db 2");
}

#[test]
fn a_server_is_known_by_its_whole_address() {
    for (other, stores) in [
        ("net.peer.name=PG", 1),
        ("db.connection_string=postgresql://ada:pw@pg:5432/shop", 1),
        ("db.connection_string=Host=pg+Port=5433", 2),
        ("server.address=pg server.port=5433", 2),
        ("network.peer.address=10.0.0.2", 2),
    ] {
        let [own, other] = ["server.address=pg server.port=5432", other]
            .map(|it| request("x", &[&format!("{SELECT} {it}")]));
        let imported = of_traces(&[&own, &other.replace(" a.", " b.")]).unwrap();
        assert_eq!(imported.components.len(), 2 + stores, "{other}");
    }
    let machines = [1, 2, 3].map(|it| format!("{SELECT} network.peer.address=10.0.0.{it}"));
    assert_eq!(
        shown(&[&request("x", &machines.each_ref().map(|it| &**it))]),
        "x: reads of postgres 3"
    );
}

#[test]
fn a_service_of_a_cloud_is_one_component_whose_operations_read_or_write() {
    let (objects, http) = (["GetObject", "UploadPart"], ["GET", "PUT"]);
    for (call, operations, component, kind) in [
        (
            "S3.OP CLIENT AWS rpc.service=S3 rpc.method=OP server.address=OP.example",
            objects,
            "s3",
            "object-storage",
        ),
        ("OP CLIENT AWS rpc.service=Amazon+S3 rpc.method=OP", objects, "s3", "object-storage"),
        (
            "OP CLIENT AWS rpc.method=S3/OP",
            ["ListObjectsV2", "DeleteObjects"],
            "s3",
            "object-storage",
        ),
        ("q CLIENT aws.service=S3 aws.operation=OP", objects, "s3", "object-storage"),
        ("s3.OP CLIENT", ["headobject", "putobject"], "s3", "object-storage"),
        (
            "OP CLIENT http.method=OP http.url=https://b.s3.eu-west-1.amazonaws.com/k",
            http,
            "s3",
            "object-storage",
        ),
        (
            "OP CLIENT http.method=OP http.host=s3-a.eu-west-1.elb.amazonaws.com",
            http,
            "outside",
            "third-party",
        ),
        (
            "OP CLIENT http.method=OP http.host=b.storage.googleapis.com",
            http,
            "gcs",
            "object-storage",
        ),
        (
            "Storage.Blob.OP CLIENT rpc.service=CloudStorage",
            ["exists", "uploadFromFile"],
            "gcs",
            "object-storage",
        ),
        (
            "BlobClient.OP - az.namespace=Microsoft.Storage",
            ["Download", "Upload"],
            "azure-blobs",
            "object-storage",
        ),
        (
            "EC2.OP CLIENT AWS rpc.method=OP http.method=POST",
            ["DescribeTags", "RunInstances"],
            "ec2",
            "third-party",
        ),
        (
            "OP CLIENT AWS rpc.service=AmazonDynamoDBv2",
            ["GetItem", "PutItem"],
            "dynamodb",
            "database",
        ),
    ] {
        let [read, write] = operations
            .map(|it| format!("a.{call}").replace("OP", it).replace("AWS", "rpc.system=aws-api"));
        let imported = of_traces(&[&request("x", &[&read, &read, &write])]).unwrap();
        assert_eq!(
            figures(&imported),
            [format!("x: reads of {component} 2, writes to {component} 1")]
        );
        assert!(imported.text.contains(&format!("kind = \"{kind}\"")), "{}", imported.text);
    }
}

#[test]
fn a_callee_has_the_name_of_its_span_and_no_kind_from_a_word() {
    let calls = [
        "a.shop.v1.Cart/Load CLIENT",
        "a.shop.v1.Cart/Add CLIENT",
        "a.GET+redis-admin CLIENT http.method=POST",
        "a.load-db-config -",
    ];
    let imported = of_traces(&[&request("x", &calls).replace(" a.", " movie-db.")]).unwrap();
    assert_eq!(figures(&imported), ["x: reads of cart 2, writes to redis-admin 1"]);
    assert!(imported.components[1..].iter().all(|it| it.kind == "outside"));
}

#[test]
fn routes_stay_apart_and_ids_do_not() {
    for (names, flows) in [
        (["GET+/orders ", "GET+/orders/<id> "], "get-orders-by-id: ; get-orders: "),
        (
            ["request http.route=/cart", "request http.route=/users/settings"],
            "cart: ; users-settings: ",
        ),
        (["/x http.method=GET", "/x http.method=PUT"], "get-x: ; put-x: "),
        (["GET url.path=/cart", "GET url.path=/search"], "get-cart: ; get-search: "),
        (["GET url.path=/ada/orders", "GET url.path=/grace"], "get-orders: ; get: "),
        (["GET url.path=/ada", "GET url.path=/grace"], "get-2: ; get: "),
        (["shop.Cart/Get ", "shop.User/Get "], "cart-get: ; user-get: "),
        (
            ["cart http.route=/graphql", "search http.route=/graphql"],
            "graphql-cart: ; graphql-search: ",
        ),
        (
            [
                "x http.route=^books/(?P<pk>[^/.]+)/$",
                "x http.route=^books/(?P<pk>[^/.]+)/reviews/$",
            ],
            "books-reviews: ; books: ",
        ),
        (["x http.route=/:lang?/cart", "x http.route=/{lang?}/pay(.:format)"], "cart: ; pay: "),
        (["x http.route=/cart?of=ada", "x http.route=/cart?of=grace"], "cart: "),
        (["/users/17 ", "/users/f3a9 "], "users: "),
        (["/users/ada ", "/users/grace "], "users: "),
    ] {
        let traces = names.map(|it| format!("1 0 a.{}", it.replace(' ', " SERVER 0 5 ")));
        assert_eq!(shown(&[&traces[0], &traces[1]]), flows);
    }
}

#[test]
fn each_flow_keeps_its_way_through_what_it_shares() {
    let proxied = ["cart", "pay"]
        .map(|it| request("ingress", &["auth.check SERVER", &format!("{it}./{it} SERVER")]));
    assert_eq!(
        shown(&[&proxied[0], &proxied[1]]),
        "cart: calls to auth 1, calls to cart 1; pay: calls to auth 1, calls to pay 1"
    );
    let [fast, slow] = [("x", 4), ("y", 90)]
        .map(|(name, ms)| format!("1 0 a./{name} SERVER 0 {}; 2 1 b./z SERVER 1 {ms}", ms + 2));
    let imported = of_traces(&[&*fast, &slow].repeat(5)).unwrap();
    assert!(imported.verdict().contains("no large difference"), "{}", imported.report());
}

#[test]
fn equal_means_hide_no_difference() {
    let imported =
        of_traces(&[["1 0 a.x SERVER 0 2"; 18].as_slice(), &["1 0 a.x SERVER 0 200"; 2]].concat())
            .unwrap();
    assert_eq!(
        imported.flows[0].rows.iter().map(|it| (&*it.what, it.differs)).collect::<Vec<_>>(),
        [("p50", true), ("p95", true), ("mean (fitted)", false)]
    );
}

#[test]
fn polls_are_dropped_with_an_example() {
    for poll in [
        "1 0 w.BRPOP CLIENT 0 2000 db.system=redis",
        "1 0 w.poll CLIENT 0 2000 messaging.system=kafka messaging.operation.type=receive",
        "1 0 w.receive CONSUMER 0 2000 messaging.operation=receive; 2 1 w.POST CLIENT 1 1998 http.method=POST",
        "1 0 w.loop - 0 2000; 2 1 w.XREADGROUP CLIENT 0 1999 db.system=redis",
    ] {
        let imported = of_traces(&[&request("x", &[]), poll]).unwrap();
        assert_eq!(figures(&imported), ["x: "], "{poll}");
        assert!(imported.report().contains("“w”, span 0000000000000001 of trace 0000000000000002"));
    }
    assert_eq!(
        shown(&["1 0 w.tick - 0 9; 2 1 w.q CLIENT 1 2 db.statement=DELETE"]),
        "tick: writes to db 1"
    );
}

#[test]
fn an_order_fails_with_its_broker() {
    for parent in [1, 2] {
        let order = format!(
            "1 0 a.x SERVER 0 9; 2 1 a.p PRODUCER 1 4; 3 {parent} a.XADD CLIENT 2 1 db.system=redis; 4 2 w.job CONSUMER 20 5"
        );
        assert_eq!(shown(&[&order]), "x: calls to w 1, jobs in redis 1");
        assert_eq!(
            answered(&of_traces(&[&order, &request("y", &[GET])]).unwrap(), "kill redis", ["x"]),
            [0.0]
        );
    }
}

#[test]
fn each_message_reaches_its_consumer_once() {
    // Two requests send the spans 2 and 4. Each span has id, parent, kind, operation, and links.
    let sent =
        "1 0 SERVER -; 2 1 PRODUCER create; 8 1 CLIENT send 2; 3 0 SERVER -; 4 3 CLIENT send;";
    for consumed in [
        "5 0 CONSUMER process 2 4",
        "5 2 CONSUMER process 2 4",
        "5 0 CLIENT receive 2 4",
        "5 0 CLIENT receive 2 4; 6 5 CONSUMER process 2; 7 5 CONSUMER process 4",
        "5 0 INTERNAL -; 6 5 CONSUMER process 4 2; 7 6 CLIENT settle 2 4",
        "5 0 SERVER -; 6 5 CONSUMER process 2 4",
        "5 0 CONSUMER process 2",
        "5 0 CONSUMER process; 6 0 CONSUMER process",
    ] {
        let span = |line: &str| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let trace =
                |id: &str| ["128", "34"].iter().position(|it| it.contains(id)).unwrap_or(2) + 1;
            let (own, start) = (trace(words[0]), words[0].parse::<u64>().unwrap() * 1_000_000);
            let attributes = json!({ "messaging.system": "kafka", "messaging.destination.name": "orders", "messaging.operation.type": words[3] });
            let links: Value =
                words[4..].iter().map(|it| json!({ "traceId": trace(it), "spanId": it })).collect();
            json!({ "resource": { "attributes": { "service.name": if own == 3 { "w" } else { "a" } } }, "spans": [{
                "traceId": own.min(trace(words[1])), "spanId": words[0], "parentSpanId": words[1], "kind": words[2], "name": "x",
                "startTimeUnixNano": start, "endTimeUnixNano": 9_000_000, "links": links,
                "attributes": (words[3] != "-").then_some(attributes),
            }] })
        };
        let file: Value = [sent, consumed].concat().split(';').map(span).collect();
        assert_eq!(
            figures(&import(file.to_string()).unwrap()),
            ["x: calls to w 1, jobs in kafka 1"],
            "{consumed}"
        );
    }
}

#[test]
fn corrections_change_kinds_merge_components_and_leave_flows_out() {
    let traces =
        [&*request("/x", &[SET, SELECT, "b.y SERVER"]), &request("/health", &["c.y SERVER"])];
    let shown = |correction| {
        corrected(&traces, &[correction, LeaveOut("Health".into())]).map(|it| figures(&it).concat())
    };
    let kind = |component: &str, kind: &str| shown(Kind(component.into(), kind.into()));
    assert_eq!(
        kind("redis", "queue").unwrap(),
        "x: calls to b 1, calls to consumer 1, jobs in redis 1, reads of postgres 1"
    );
    assert_eq!(
        kind("postgres", "service").unwrap(),
        "x: calls to b 1, calls to postgres 1, writes to redis 1"
    );
    assert_eq!(
        shown(Merge("b".into(), "postgres".into())).unwrap(),
        "x: reads of postgres 2, writes to redis 1"
    );
    assert!(kind("a", "store").unwrap_err().contains("can only be service"));
    for (released, taught) in [("store", "database"), ("outside", "third-party")] {
        assert_eq!(kind("b", released).unwrap(), kind("b", taught).unwrap());
    }
    assert!(kind("b", "stor").unwrap_err().contains("Did you mean “store”?"));
}

#[test]
fn an_open_stream_is_left_out_and_a_slow_request_is_not() {
    for (other, flows) in [
        ("1 0 a.live SERVER 0 900 http.status_code=101", "x: "),
        ("1 0 p.in SERVER 0 60002; 2 1 p.out CLIENT 1 60001; 3 2 a.watch SERVER 2 60000", "x: "),
        ("1 0 a.live SERVER 0 900 http.scheme=ws; 2 1 a.say SERVER 5 2", "say: ; x: "),
        ("1 0 a.report SERVER 0 3000", "report: ; x: "),
    ] {
        let imported = of_traces(&[&request("x", &[]), other]).unwrap();
        assert_eq!(figures(&imported).join("; "), flows);
        assert_eq!(imported.report().contains("1 open stream"), !other.contains("report"));
    }
}

#[test]
fn graphql_operations_of_one_type_are_flows_of_their_own() {
    let [me, feed] = ["Me", "Feed"]
        .map(|name| request("/graphql", &[&format!("a.query - graphql.operation.name={name}")]));
    assert_eq!(shown(&[&*me, &feed].repeat(3)), "query-2: ; query: ");
}

#[test]
fn a_call_inside_a_connection_of_spring_stays_a_call() {
    let spans = "1 0 a.x SERVER 0 20; 2 1 a.connection CLIENT 1 15 jdbc.datasource.name=shop; \
        3 2 a.query CLIENT 2 3 jdbc.query[0]=select+a; 4 2 a.bank CLIENT 6 9 http.method=POST";
    assert_eq!(shown(&[spans]), "x: reads of db 1, writes to bank 1");
}

#[test]
fn a_product_keeps_its_behaviour_while_it_has_its_kind() {
    let as_store = [Kind("redis".into(), "store".into())];
    for (call, corrections, kind, is_work_queue) in [
        ("CLIENT db.system=postgresql", &[][..], "store", false),
        ("CLIENT db.system=mongodb", &[], "store", false),
        ("CLIENT db.system=cassandra", &[], "store", false),
        ("CLIENT db.system=redis", &[], "cache", false),
        ("CLIENT db.system=redis", &as_store, "store", false),
        ("PRODUCER messaging.system=kafka", &[], "queue", false),
        ("PRODUCER messaging.system=aws_sqs", &[], "queue", true),
        ("PRODUCER messaging.system=rabbitmq", &[], "queue", true),
        ("PRODUCER messaging.system=redis", &[], "queue", true),
        ("PRODUCER messaging.system=activemq", &[], "queue", true),
        ("PRODUCER messaging.system=sidekiq", &[], "queue", true),
        ("PRODUCER messaging.system=eventhubs", &[], "queue", false),
    ] {
        let trace = request("x", &[&format!("a.get {call}")]);
        let imported = corrected(&[&trace], corrections).unwrap();
        let word = kind.replace("store", "database");
        assert!(imported.text.contains(&format!("kind = \"{word}\"")), "{}", imported.text);
        assert!(imported.components.iter().any(|component| component.kind == kind), "{call}");
        let components = design::Design::read(&imported.text).unwrap().components;
        assert_eq!(
            components.iter().any(design::Component::is_work_queue),
            is_work_queue,
            "{call}"
        );
    }
}
