"""Writes the Parquet fixture in `lake/`, and the same history as `lake.jsonl`. Needs `pip install pyarrow`.

Each key is judged wrongly if one kind of value loses precision. The rows of a file are in reverse order of time.
"""

import json
from pathlib import Path
from typing import Any

import pyarrow as pa  # type: ignore[import-not-found]
import pyarrow.parquet as pq  # type: ignore[import-not-found]

HERE = Path(__file__).parent
EPOCH_NS = 1_767_312_245_000_000_000
LARGE = 2**60
OPERATIONS: dict[str, list[tuple[str, Any]]] = {
    # A stale read, one nanosecond after the write.
    "1": [("write", 1), ("write", 2), ("read", 1)],
    # Valid, unless it is merged with the key above.
    "01": [("read", None), ("write", 3), ("read", 3)],
    "large": [("write", LARGE + 1), ("read", LARGE + 2)],
    "types": [("write", 7), ("read", "7")],
    "lists": [("write", [1, "a"]), ("read", [1, "a"])],
}

events: list[dict[str, Any]] = []
for key, operations in OPERATIONS.items():
    for f, value in operations:
        for kind in ("invoke", "ok"):
            shown = None if (f, kind) == ("read", "invoke") else value
            event = {"process": len(events) // 2 % 2, "type": kind, "f": f, "key": key, "value": shown}
            events.append({**event, "time": EPOCH_NS + len(events)})
(HERE / "lake.jsonl").write_text("".join(json.dumps(event) + "\n" for event in events))

for key in OPERATIONS:
    rows = [event for event in reversed(events) if event["key"] == key]
    table = pa.table(
        {
            "client": [row["process"] for row in rows],
            "type": [row["type"] for row in rows],
            "op": [row["f"] for row in rows],
            "value": [None if row["value"] is None else json.dumps(row["value"]) for row in rows],
            "timestamp": pa.array([row["time"] for row in rows], pa.timestamp("ns", "UTC")),
        }
    )
    folder = HERE / "lake" / f"key={key}"
    folder.mkdir(parents=True, exist_ok=True)
    pq.write_table(table, folder / "part-0.parquet", store_schema=False)
