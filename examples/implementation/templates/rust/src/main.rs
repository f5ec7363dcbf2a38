//! An adapter in Rust: cargo build, then jsonLines('./target/debug/adapter'). Replace the replicated register with your own code.
use serde_json::{json, Value};
use std::collections::HashMap;
use std::panic::{catch_unwind, AssertUnwindSafe};

#[derive(Default)]
struct Node {
    peers: Vec<Value>,
    value: u64,
}

impl Node {
    fn step(&mut self, event: &Value) -> Value {
        let (mut sent, mut done) = (vec![], vec![]);
        match event["type"].as_str().unwrap() {
            "init" => {
                assert_eq!(event["version"], 1);
                let nodes = event["nodes"].as_object().unwrap().values().flat_map(|ids| ids.as_array().unwrap());
                let peers = nodes.filter(|id| **id != event["node"]).cloned().collect();
                *self = Node { peers, value: event["disk"].as_u64().unwrap_or(0) };
            }
            "invoke" => {
                self.value = self.value.max(event["operation"]["value"].as_u64().unwrap());
                done.push(json!({"id": event["operation"]["id"]}));
            }
            "receive" => self.value = self.value.max(event["message"]["value"].as_u64().unwrap()),
            _ => {
                let message = json!({"type": "gossip", "value": self.value});
                sent.extend(self.peers.iter().map(|to| json!({"to": to, "message": message})));
            }
        }
        json!({"state": {"value": self.value}, "sent": sent, "done": done, "disk": self.value})
    }
}

fn main() {
    let mut nodes: HashMap<String, Node> = HashMap::new();
    for line in std::io::stdin().lines() {
        let event: Value = serde_json::from_str(&line.unwrap()).unwrap();
        let node = nodes.entry(event["node"].to_string()).or_default();
        let reply = catch_unwind(AssertUnwindSafe(|| node.step(&event))).unwrap_or_else(|panic| {
            let text = panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
            json!({"exception": text.unwrap_or("panic")})
        });
        println!("{reply}");
    }
}
